"""Runs a scenario of this folder with `wavetank run --real`."""
import json
import pathlib
import shutil
import subprocess

from real_engine import EngineError


def empty_folder(name: str) -> pathlib.Path:
    """For the scenario, the results and the logs of one run."""
    folder = pathlib.Path("build/fidelity", name).resolve()
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    return folder


def run(program: str, base: pathlib.Path, changes: dict, folder: pathlib.Path) -> dict:
    """The results of `base` with these keys added, whatever the verdict. Raises EngineError if nothing was run."""
    scenario, results = folder / "scenario.yaml", folder / "results.json"
    scenario.write_text(json.dumps({"extends": str(base.resolve()), "name": base.stem, **changes}, indent=1))
    done = subprocess.run([program, "run", scenario, "--real", "--failures", "", "--keep", folder, "--json", results],
                          check=False, capture_output=True, text=True)
    (folder / "report.txt").write_text(done.stdout)
    runs = json.loads(results.read_text())["runs"] if results.exists() else []
    if not runs or not runs[0]["counts"]["input_records"]:
        raise EngineError(done.stdout + done.stderr)
    return runs[0]
