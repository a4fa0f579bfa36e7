<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="wavetank: passed" tests="2" failures="0" errors="0" time="0.000">
  <testsuite name="views" file="job.yaml" tests="2" failures="0" errors="0" time="0.000">
    <testcase classname="views" name="seed 1" time="0.000">
      <system-out>longest output gap: 1 min 5 s at sink unique_views, from 10.501 s: the job was restarting for 42.6 s; the wait for the next checkpoint took 14.4 s
end-to-end latency: p50 7.54 s, p99 1 min 3 s, max 1 min 5 s
caveat: The scenario leaves out part of the real job: the state backend's compaction and caches.
caveat: The scenario leaves out part of the real job: Flink options: execution.checkpointing.dir, high-availability.storageDir.
caveat: The scenario leaves out part of the real job: deployment options: resource*.
caveat: Restored tasks waited for the slowest restore. In Flink, each starts to read and to commit when it is ready.
</system-out>
    </testcase>
    <testcase classname="views" name="seed 2" time="0.000">
      <system-out>longest output gap: 1 min 5 s at sink unique_views, from 10.596 s: the job was restarting for 42.6 s; the wait for the next checkpoint took 13.3 s
end-to-end latency: p50 7.66 s, p99 1 min 3 s, max 1 min 5 s
caveat: The scenario leaves out part of the real job: the state backend's compaction and caches.
caveat: The scenario leaves out part of the real job: Flink options: execution.checkpointing.dir, high-availability.storageDir.
caveat: The scenario leaves out part of the real job: deployment options: resource*.
caveat: Restored tasks waited for the slowest restore. In Flink, each starts to read and to commit when it is ready.
</system-out>
    </testcase>
  </testsuite>
</testsuites>
