"""Runs drawn plans on four real applications, keeps their figures, and compares them with simulations.

`./dev fidelity --measure` installs what is needed, and runs this. The consumers use confluent-kafka 2.16.2 and the Java
client on Kafka 4.0.2. Kafka Streams is 4.0.2 too, and Flink is that of examples/real. Each is calibrated once for a
seed. A plan takes a minute or two, and is added to measured/seed-SEED.jsonl when it ends. Plans that the file has are
skipped, so the same command continues a measurement. Scenarios, reports, records and logs stay in build/fidelity.
"""
import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

import compare
from outcome import MEASURED, file_of, outcome_of, read_rows, write_rows
from plan import Plan, calibration_plan, draw_plan
from settings import APPLICATIONS

HERE = Path(__file__).resolve().parent
EXAMPLES, BUILD = HERE.parents[2] / "examples/real", HERE.parents[2] / "build/fidelity"
# The main class of each Java application, and the example whose libraries it uses.
JAVA = {"java": ("JavaConsumer", "kafka-streams"), "kafka-streams": ("StreamsCopy", "kafka-streams"),
        "flink": ("FlinkCopy", "flink")}
KAFKA_VERSION = "4.0.2"  # that of the kept runs
MOST_BUSY_CORES = 0.25


def build(application: str) -> None:
    if application not in JAVA:
        return
    main_class, example = JAVA[application]
    libraries, pom = BUILD / example / "libraries", EXAMPLES / example / "pom.xml"
    if not libraries.exists() or libraries.stat().st_mtime < pom.stat().st_mtime:
        shutil.rmtree(libraries, ignore_errors=True)
        subprocess.run(["mvn", "--batch-mode", "--quiet", "-f", pom, "dependency:copy-dependencies",
                        f"-Dkafka.version={KAFKA_VERSION}", f"-DoutputDirectory={libraries}"], check=True)
    subprocess.run(["javac", "-proc:none", "-cp", f"{libraries}/*", "-d", BUILD / example / "classes", "-sourcepath",
                    HERE / "applications", HERE / "applications" / f"{main_class}.java"], check=True)


def processes(plan: Plan) -> dict:
    """The commands of the section `real`."""
    arguments = [f"{name}={str(value).lower() if isinstance(value, bool) else value}"
                 for name, value in plan.settings.arguments.items()]
    if plan.application not in JAVA:
        return {"worker": {"command": [sys.executable, str(HERE / "applications/librdkafka_consumer.py"), *arguments]}}
    main_class, example = JAVA[plan.application]
    java = ["java", f"@{EXAMPLES}/kafka-streams/jvm.options", "-cp",
            f"{BUILD / example}/classes:{BUILD / example}/libraries/*"]
    if plan.application != "flink":
        return {"worker": {"command": [*java, main_class, *arguments]}}
    config = EXAMPLES / "flink"
    java += ["-Xmx512m", f"-Dlog4j.configurationFile={config}/log4j2.properties",
             *(f"--add-opens=java.base/java.{package}=ALL-UNNAMED" for package in ("lang", "util"))]
    java = ["sh", "-c", 'exec "$0" -Djava.io.tmpdir="$WAVETANK_DATA" "$@"', *java]
    overrides = [f"-D{each.removeprefix('flink.')}" for each in arguments if each.startswith("flink.")]
    return {"coordinator": {"command": [*java, main_class, f"config={config}", *arguments],
                            "ready": "Starting the resource manager"},
            "worker": {"command": [*java, "org.apache.flink.runtime.taskexecutor.TaskManagerRunner", "--configDir",
                                   str(config), *overrides], "ready": "Successful registration at resource manager"}}


def with_processes(scenario: dict, plan: Plan) -> dict:
    return scenario | {"real": {**processes(plan), "verify": {"by": "id"}, "restart_delay": "1s", "predict": False}}


def busy_cores() -> float:
    """How many cores other processes keep busy during the next two seconds."""
    def idle() -> float:
        return sum(map(int, Path("/proc/stat").read_text().split()[4:6])) / os.sysconf("SC_CLK_TCK")
    before = idle()
    time.sleep(2)
    return (os.cpu_count() or 1) - (idle() - before) / 2


def run_real(options: argparse.Namespace, plan: Plan, *more: str) -> tuple[dict | None, Path]:
    if not options.busy and min(busy_cores() for _ in range(2)) > MOST_BUSY_CORES:
        sys.exit("The machine is not idle. Run the same command later to continue, or add --busy to keep no times.")
    scenario = with_processes(plan.scenario(), plan)
    return run_scenario(options.program, BUILD / f"seed-{options.seed}" / scenario["name"], scenario, *more)


def run_scenario(program: str, folder: Path, scenario: dict, *more: str) -> tuple[dict | None, Path]:
    """Returns the run's JSON, unless it is inconclusive or could not be set up, and the file with its report."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    (folder / "scenario.yaml").write_text(json.dumps(scenario, indent=1))
    verb = ["test"] if scenario.get("system") == "application" else ["run", "--real"]
    with (folder / "report.txt").open("w") as report:
        done = subprocess.run([program, *verb, "scenario.yaml", "--keep", ".", "--failures", "",
                               "--json", "results.json", *more], cwd=folder, stdout=report, stderr=report, check=False)
    judged = done.returncode in (0, 1) and (folder / "results.json").exists()
    return json.loads((folder / "results.json").read_text())["runs"][-1] if judged else None, folder / "report.txt"


def calibrate(options: argparse.Namespace, application: str) -> list[str]:
    """The measured settings, as --set takes them. They are kept until a plan has them in the file of figures."""
    kept = BUILD / f"seed-{options.seed}" / f"{application}{'-busy' * options.busy}.calibration"
    if not kept.exists():
        print(f"calibrating {application}", flush=True)
        _, report = run_real(options, calibration_plan(application), "--calibrate", "calibrated.yaml")
        copy = report.with_name("calibrated.yaml")
        if not copy.exists():
            sys.exit(f"The calibration failed; see {report}")
        kept.write_text("\n".join(re.findall(r"[\w.]+=[\d.]+(?:%|ms)", copy.read_text().split("\nversion")[0])))
    return kept.read_text().split()


def measure(options: argparse.Namespace, plan: Plan, calibration: list[str]) -> dict | None:
    summary = f"{', '.join(plan.settings.summary)}: {plan.fault_summary}"
    print(f"plan {plan.number}, {plan.application}, {summary}", flush=True)
    run, report = run_real(options, plan)
    if run is None:
        print(f"  no verdict, so the plan is not kept; see {report}", flush=True)
        return None
    real = outcome_of(run)._replace(**{"recovery_s": None} if options.busy else {})
    return {"plan": plan.number, "application": plan.application, "summary": summary, "safe": plan.settings.safe,
            "busy": options.busy, "real": real._asdict(), "calibration": calibration, "scenario": plan.scenario()}


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--plans", type=int, default=40, metavar="N", help="measure plans 1 to N (default: 40)")
    parser.add_argument("--seed", type=int, default=2, help="of the plans; use 1 to correct a model (default: 2)")
    parser.add_argument("--application", choices=APPLICATIONS, action="append", help="only this application's plans")
    parser.add_argument("--only", type=int, nargs="+", metavar="PLAN", help="only these plans, also if they are kept")
    parser.add_argument("--busy", action="store_true", help="measure on a busy machine, and keep no recovery times")
    parser.add_argument("--figures", type=Path, default=MEASURED, metavar="DIR", help="where the figures are kept")
    compare.add_jobs_option(parser)
    return parser.parse_args()


def main() -> int:
    options = parse_options()
    path = file_of(options.figures, options.seed)
    rows = {row["plan"]: row for row in read_rows(path)}
    # A measurement on an idle machine replaces one without times.
    done = {number for number, row in rows.items() if options.busy or not row["busy"]}
    plans = [draw_plan(options.seed, number) for number in options.only or range(1, options.plans + 1)
             if options.only or number not in done]
    plans = [plan for plan in plans if plan.application in (options.application or APPLICATIONS)]
    calibrations = {rows[number]["application"]: rows[number]["calibration"] for number in done}
    for application in dict.fromkeys(plan.application for plan in plans):
        build(application)
    complete = True
    for plan in plans:
        if plan.application not in calibrations:
            calibrations[plan.application] = calibrate(options, plan.application)
        row = measure(options, plan, calibrations[plan.application])
        complete &= row is not None
        if row is not None:
            rows[plan.number] = row
            write_rows(path, rows)
    met = compare.report(options.program, path, options.jobs)
    return 1 if not complete else 0 if met else compare.GOAL_MISSED


if __name__ == "__main__":
    sys.exit(main())
