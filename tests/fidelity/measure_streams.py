"""Kills an instance of a real Kafka Streams application, and prints its recovery beside the prediction.

usage: measure_streams.py WAVETANK CLASSES [RUN]

CLASSES is Maven's output for real_streams/. RUN names a row of streams.csv without a restart (default: eos-10).
Exits with 1 if the output is wrong, or if the recovery time is more than 25 % outside the catch-up times of 20 seeds.
"""
import sys

import real_run
import streams
from real_engine import QUICK_START, EngineError, java_command

SEEDS = 20
KILLED_AT_S = 40


def changes(classes: str, row: streams.Row) -> dict:
    """The settings of a row, for the application and for the model."""
    commit_s, session_s = (int(row[key].removesuffix("s")) for key in ("commit_interval", "session_timeout"))
    properties = {"streams.processing.guarantee": row["guarantee"], "streams.num.standby.replicas": row["standbys"],
                  "streams.commit.interval.ms": commit_s * 1000, "streams.session.timeout.ms": session_s * 1000,
                  "entries": row["entries"]}
    return {"streams": {"processing_guarantee": row["guarantee"], **{key: row[key] for key in streams.SETTINGS}},
            "workload": {"duration": f"{KILLED_AT_S + 2 * session_s + 30}s"},
            "faults": [{"at": f"{KILLED_AT_S}s", "kill": "worker-1", "permanent": True}],
            "real": {"worker": {"command": java_command(classes, "Instance", properties, QUICK_START),
                                "ready": "State transition from REBALANCING to RUNNING"},
                     "verify": {"by": "id"}}}


def main(program: str, classes: str, name: str = "eos-10") -> int:
    rows = {row["run"]: row for row in streams.measured_runs() if not row["restart_after_s"]}
    if name not in rows:
        print(f"cannot measure '{name}'; choose one of {', '.join(rows)}", file=sys.stderr)
        return 2
    folder = real_run.empty_folder(name)
    run = real_run.run(program, streams.HERE / "streams/instance-killed.yaml", changes(classes, rows[name]), folder)
    print((folder / "report.txt").read_text())
    measured = run["real"]["prediction"]["figures"][0]["measured_ns"] / 1e9
    predicted = [streams.predict(program, rows[name], seed, SEEDS)[-1] for seed in range(1, SEEDS + 1)]
    error = streams.distance(measured, predicted)
    print(f"{name}: caught up after {measured:.1f} s; {SEEDS} seeds predict "
          f"{min(predicted):.1f} to {max(predicted):.1f} s ({error:+.0%})")
    return int(run["failing"] or abs(error) > streams.TOLERANCE)


if __name__ == "__main__":
    try:
        sys.exit(main(*sys.argv[1:]))
    except EngineError as failure:
        sys.exit(str(failure))
