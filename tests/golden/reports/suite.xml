<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="wavetank: crashed" tests="12" failures="5" errors="3" time="7.328">
  <testsuite name="smoke" file="smoke.yaml" tests="1" failures="0" errors="0" time="0.812">
    <testcase classname="smoke" name="seed 1" time="0.812" />
  </testsuite>
  <testsuite name="worker-dies" file="worker-dies.yaml" tests="5" failures="5" errors="0" time="4.060">
    <testcase classname="worker-dies" name="seed 1" time="0.812">
      <failure type="violated" message="exactly-once: 8 records lost">worker-dies, seed 1: FAILED
  ✗ exactly-once: 8 records lost
    Invariant: Every acknowledged record counts exactly once in the committed output.
    - partition 0, offset 100 is lost
    - partition 0, offset 101 is lost
    - partition 0, offset 102 is lost
    - partition 0, offset 103 is lost
    - partition 0, offset 104 is lost
    - and 3 more
  Reproduce: wavetank run worker-dies.yaml --seed 1
  Shrunk: Reduced 4 faults to 1 in 213 runs
    {id: F1, at: 1s, kill: worker-1}
  Reproduce (shrunk): wavetank run wavetank-failures/worker-dies-seed-1-shrunk.yaml
</failure>
    </testcase>
    <testcase classname="worker-dies" name="seed 2" time="0.812">
      <failure type="violated" message="exactly-once: 8 records lost">worker-dies, seed 2: FAILED
  ✗ exactly-once: 8 records lost
    Invariant: Every acknowledged record counts exactly once in the committed output.
    - partition 0, offset 100 is lost
    - partition 0, offset 101 is lost
    - partition 0, offset 102 is lost
    - partition 0, offset 103 is lost
    - partition 0, offset 104 is lost
    - and 3 more
  Reproduce: wavetank run worker-dies.yaml --seed 2
</failure>
    </testcase>
    <testcase classname="worker-dies" name="seed 3" time="0.812">
      <failure type="violated" message="exactly-once: 8 records lost">worker-dies, seed 3: FAILED
  ✗ exactly-once: 8 records lost
    Invariant: Every acknowledged record counts exactly once in the committed output.
    - partition 0, offset 100 is lost
    - partition 0, offset 101 is lost
    - partition 0, offset 102 is lost
    - partition 0, offset 103 is lost
    - partition 0, offset 104 is lost
    - and 3 more
  Reproduce: wavetank run worker-dies.yaml --seed 3
</failure>
    </testcase>
    <testcase classname="worker-dies" name="seed 4" time="0.812">
      <failure type="violated" message="exactly-once: 8 records lost">worker-dies, seed 4: FAILED
  ✗ exactly-once: 8 records lost
    Invariant: Every acknowledged record counts exactly once in the committed output.
    - partition 0, offset 100 is lost
    - partition 0, offset 101 is lost
    - partition 0, offset 102 is lost
    - partition 0, offset 103 is lost
    - partition 0, offset 104 is lost
    - and 3 more
  Reproduce: wavetank run worker-dies.yaml --seed 4
</failure>
    </testcase>
    <testcase classname="worker-dies" name="seed 5" time="0.812">
      <failure type="violated" message="exactly-once: 8 records lost">worker-dies, seed 5: FAILED
  ✗ exactly-once: 8 records lost
    Invariant: Every acknowledged record counts exactly once in the committed output.
    - partition 0, offset 100 is lost
    - partition 0, offset 101 is lost
    - partition 0, offset 102 is lost
    - partition 0, offset 103 is lost
    - partition 0, offset 104 is lost
    - and 3 more
  Reproduce: wavetank run worker-dies.yaml --seed 5
</failure>
    </testcase>
  </testsuite>
  <testsuite name="crash" file="crash.yaml" tests="2" failures="0" errors="2" time="0.020">
    <testcase classname="crash" name="seed 1" time="0.010">
      <error type="crashed" message="the process died of SIGABRT (Aborted)">crash, seed 1: CRASHED
    the process died of SIGABRT (Aborted)
    queue.cc:7: CHECK failed: &lt;odd&gt; \x1b[31m&amp; \x01 �
  Reproduce: wavetank run crash.yaml --seed 1
</error>
    </testcase>
    <testcase classname="crash" name="seed 2" time="0.010">
      <error type="nondeterministic" message="the same seed gave digest 01 and then, in another process, 02">crash, seed 2: NOT DETERMINISTIC
    the same seed gave digest 01 and then, in another process, 02
  Reproduce: wavetank run crash.yaml --seed 2
</error>
    </testcase>
  </testsuite>
  <testsuite name="open-question" file="open-question.yaml" tests="3" failures="0" errors="1" time="1.624">
    <testcase classname="open-question" name="seed 1" time="0.812" />
    <testcase classname="open-question" name="seed 2" time="0.812" />
    <testcase classname="open-question" name="over all seeds" time="0.000">
      <error type="inconclusive" message="fault F1 (kill) never touched anything">fault F1 (kill) never touched anything
recovery p99 inconclusive: have 2, need 299
</error>
    </testcase>
  </testsuite>
  <testsuite name="planted" file="planted.yaml" tests="1" failures="0" errors="0" time="0.812">
    <testcase classname="planted" name="seed 1" time="0.812" />
  </testsuite>
  <testsuite name="never-begun" file="never-begun.yaml" tests="0" failures="0" errors="0" time="0.000" />
</testsuites>
