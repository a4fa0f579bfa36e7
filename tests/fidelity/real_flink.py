"""Describes a Flink session cluster with a job of real/ as the `real` section of a scenario."""
import pathlib

from flink_settings import flink_settings
from real_engine import MEMORY, java_command


def section(classes: str, folder: pathlib.Path, scenario: dict, job: dict, worker_options: tuple = ()) -> dict:
    """Writes Flink's configuration to `folder`. `job` has the job's system properties, and its class as "job"."""
    workers = scenario["cluster"]["workers"]
    settings = {"jobmanager.rpc.address": "coordinator-1", "jobmanager.rpc.port": 6123, "rest.address": "localhost",
                "taskmanager.numberOfTaskSlots": workers["slots"], "io.tmp.dirs": folder / "state/tmp",
                "execution.checkpointing.dir": (folder / "state/checkpoints").as_uri(),
                **MEMORY, **flink_settings(scenario["engine"])}
    (folder / "state").mkdir()
    (folder / "config.yaml").write_text("".join(f"{key}: {value}\n" for key, value in settings.items()))
    coordinator = java_command(classes, "Coordinator", {"config": folder, "workers": workers["count"], **job})
    worker = java_command(classes, "org.apache.flink.runtime.taskexecutor.TaskManagerRunner", {}, worker_options)
    return {"coordinator": {"command": coordinator, "ready": "Starting the resource manager"},
            "worker": {"command": [*worker, "--configDir", str(folder)]}, "ready_within": "5min", "predict": False}


def log_in(folder: pathlib.Path) -> str:
    """The JobManager's log after a run."""
    (log,) = folder.glob("*/coordinator-1.log")
    return log.read_text()
