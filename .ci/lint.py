#!/usr/bin/env python3
"""Lints every file that .ci/unchecked.txt does not list.

usage: .ci/lint.py sources          print the C++ sources for clang-tidy, one per line
       .ci/lint.py scripts RUFF     run ruff and shellcheck, and mypy on Python outside tests/
       .ci/lint.py conflicts        fail on the markers of a merge conflict, also in the listed files
"""

import os
import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
SHELL_SHEBANG = re.compile(rb"#!.*\b(ba)?sh\b")
MYPY_OPTIONS = ["--strict", "--follow-imports=silent", "--cache-dir=build/mypy"]
CONFLICT_MARKER = re.compile(rb"(?m)^(?:[<>|]{7} .*|={7})\r?$")


def all_files() -> list[Path]:
    """The files of the tree, relative to its root. Works without git, as in a source archive."""
    files: list[Path] = []
    for folder, subfolders, names in os.walk(ROOT):
        at_root = Path(folder) == ROOT
        subfolders[:] = [name for name in subfolders if not (at_root and is_generated(name))]
        files += (Path(folder, name).relative_to(ROOT) for name in names)
    return sorted(files)


def checked_files() -> list[Path]:
    unchecked = set((ROOT / ".ci/unchecked.txt").read_text().splitlines())
    return [file for file in all_files() if str(file) not in unchecked]


def is_generated(folder: str) -> bool:
    return folder.startswith("build") or (folder.startswith(".") and folder not in (".ci", ".github"))


def is_shell(file: Path) -> bool:
    if file.suffix:
        return file.suffix in (".sh", ".bash")
    with (ROOT / file).open("rb") as stream:
        return SHELL_SHEBANG.match(stream.readline(200)) is not None


def passes(name: str, command: list[str], files: list[Path]) -> bool:
    print(f"{name}: {len(files)} files", flush=True)
    return not files or subprocess.run([*command, *files], cwd=ROOT, check=False).returncode == 0


def check_scripts(ruff: str, files: list[Path]) -> bool:
    python = [file for file in files if file.suffix == ".py"]
    typed = [file for file in python if file.parts[0] != "tests"]
    results = [
        passes("ruff", [ruff, "check", "--no-cache", "--config", ".ci/ruff.toml"], python),
        passes("mypy", [sys.executable, "-m", "mypy", *MYPY_OPTIONS], typed),
        passes("shellcheck", ["shellcheck", "--shell=bash"], [file for file in files if is_shell(file)]),
    ]
    return all(results)


def conflict_markers(file: Path) -> list[str]:
    content = (ROOT / file).read_bytes() if (ROOT / file).is_file() else b""
    lines = (content.count(b"\n", 0, marker.start()) + 1 for marker in CONFLICT_MARKER.finditer(content))
    return [f"{file}:{line}: the marker of a merge conflict" for line in lines]


def main(arguments: list[str]) -> int:
    if arguments == ["sources"]:
        print(*(file for file in checked_files() if file.suffix == ".cc"), sep="\n")
        return 0
    if arguments == ["conflicts"]:
        markers = [marker for file in all_files() for marker in conflict_markers(file)]
        print(*markers, sep="\n")
        return 1 if markers else 0
    if len(arguments) == 2 and arguments[0] == "scripts":
        return 0 if check_scripts(arguments[1], checked_files()) else 1
    print(__doc__, file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
