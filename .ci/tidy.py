#!/usr/bin/env python3
"""Runs clang-tidy over sources in large groups, and caches clean results.

usage: .ci/tidy.py [--since COMMIT] BUILD_FOLDER JOBS FILE.cc...

clang-tidy matches every check against all included headers, precompiled or not, which takes several seconds even for an
empty source. So sources are joined, across folders. The flags are those of BUILD_FOLDER/compile_commands.json. A file
stays clean while its text, its headers from this tree, its flags, .clang-tidy and clang-tidy itself stay the same.
--since names a commit that passed, and skips the sources whose text, headers and rules are still those of that commit.
"""

import argparse
import concurrent.futures
import functools
import hashlib
import json
import math
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

CLANG_TIDY = "clang-tidy-22"
GROUP_LINES = 16000  # the headers are then a small part of the time, and two cores still get equal shares
CACHE = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache")) / "wavetank" / "tidy"
INCLUDE = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
MAIN = re.compile(r"^(int main\(|BENCHMARK_MAIN\()", re.MULTILINE)
DIAGNOSTIC = re.compile(r"^(?=(?:\S+:\d+:\d+: )?(?:error|warning): )", re.MULTILINE)


@dataclass(frozen=True)
class Settings:
    """What sources must have in common to be joined."""

    directory: str
    flags: tuple[str, ...]
    rules: tuple[Path, ...]  # the .clang-tidy files that apply, innermost first


@dataclass(frozen=True)
class Finding:
    file: str | None  # the source that it is in; None for a header
    text: str

    @property
    def is_compile_error(self) -> bool:
        return "[clang-diagnostic-error]" in self.text


def settings_by_source(build: Path) -> dict[str, Settings]:
    settings = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words = shlex.split(entry["command"])
        while not words[0].endswith("clang++-22"):
            del words[0]  # ccache and its environment
        # -Og only overrides -O2, and makes no difference to clang-tidy.
        flags = tuple(word for word in words[1 : words.index("-o")] if word != "-Og")
        file = os.path.relpath(entry["file"])
        rules = tuple(folder / ".clang-tidy" for folder in Path(file).parents if (folder / ".clang-tidy").exists())
        settings[file] = Settings(entry["directory"], flags, rules)
    return settings


@functools.cache
def text_of(file: str) -> str:
    return Path(file).read_text()


def lines_in(files: list[str]) -> int:
    return sum(text_of(file).count("\n") for file in files)


@functools.cache
def includes_of(file: str) -> list[str]:
    """The headers of this tree that the file includes directly."""
    folders = ("", "include", os.path.dirname(file))
    candidates = (os.path.join(folder, name) for name in INCLUDE.findall(text_of(file)) for folder in folders)
    return [os.path.normpath(header) for header in candidates if os.path.exists(header)]


def inputs_of(file: str, settings: Settings) -> list[str]:
    """The files of this tree on which the findings in a source depend."""
    inputs, waiting = {file}, [file]
    while waiting:
        headers = set(includes_of(waiting.pop())) - inputs
        inputs |= headers
        waiting += headers
    return [*map(str, settings.rules), *sorted(inputs)]


def unchanged_since(commit: str) -> set[str]:
    """The files that are as in the commit. Empty if git does not have it, as in a shallow clone or an archive."""

    def listed(*command: str) -> set[str]:
        names = subprocess.check_output(["git", *command, "--name-only", commit], text=True, stderr=subprocess.DEVNULL)
        return set(names.splitlines())

    try:
        return listed("ls-tree", "-r") - listed("diff", "--relative")
    except (OSError, subprocess.CalledProcessError):
        return set()


def cache_entry(file: str, settings: Settings, version: str) -> Path:
    """The file that exists if the source was found clean. Another clone has the same name for it."""
    flags = [flag.replace(os.getcwd(), "") for flag in settings.flags]
    digest = hashlib.sha256(repr((version, flags, file)).encode())
    for name in inputs_of(file, settings):
        digest.update(text_of(name).encode())
    return CACHE / digest.hexdigest()


def groups_of(files: list[str], settings: dict[str, Settings]) -> list[list[str]]:
    """Neighbours with equal settings, in groups of about equal size; the largest first."""
    alike: dict[Settings, list[str]] = {}
    for file in sorted(files):
        alike.setdefault(settings[file], []).append(file)
    groups = []
    for sources in alike.values():
        total = lines_in(sources) + 1
        parts: list[list[str]] = [[] for _ in range(math.ceil(total / GROUP_LINES))]
        before = 0
        for file in sources:
            parts[before * len(parts) // total].append(file)
            before += lines_in([file])
        groups += [part for part in parts if part]
    return sorted(groups, key=lines_in, reverse=True)


def join(group: list[str]) -> list[tuple[str, int, str]]:
    """The lines of the group as one source, each as its file, its number there and its text."""
    joined = []
    included: set[str] = set()
    for index, file in enumerate(group):
        lines = text_of(file).split("\n")
        own = [(file, number, "" if line in included else line) for number, line in enumerate(lines, 1)]
        included |= {line for line in lines if line.startswith("#include ")}
        if index > 0 and MAIN.search(text_of(file)):
            own = [(file, 1, f"#define main main_{index}"), *own, (file, 1, "#undef main")]
        joined += own
    return joined


def run_tidy(group: list[str], settings: Settings, build: Path) -> list[Finding]:
    joined = join(group)
    with tempfile.TemporaryDirectory(prefix="tidy-", dir=build.absolute()) as root:
        # In a folder like their own, so that clang-tidy finds the same rules.
        source = Path(root, os.path.dirname(group[0]), "joined.cc")
        source.parent.mkdir(parents=True, exist_ok=True)
        source.write_text("".join(f"{line}\n" for _, _, line in joined))
        for rules in settings.rules:
            shutil.copyfile(rules, root / rules)
        command = [CLANG_TIDY, "--quiet", str(source), "--", *settings.flags, "-ferror-limit=0"]
        run = subprocess.run(command, cwd=settings.directory, capture_output=True, text=True, check=False)
    if run.returncode == 0:
        return []
    place = re.compile(re.escape(str(source)) + r":(\d+)")
    findings = []
    for text in filter(str.strip, DIAGNOSTIC.split(run.stdout)):
        first = place.match(text)
        located = place.sub(lambda match: "{}:{}".format(*joined[int(match[1]) - 1]), text)
        findings.append(Finding(joined[int(first[1]) - 1][0] if first else None, located.rstrip()))
    if run.returncode < 0 or not findings:
        findings.append(Finding(None, f"clang-tidy exited with {run.returncode} on {group[0]}\n{run.stderr}"))
    return findings


def check(group: list[str], settings: Settings, build: Path) -> list[Finding]:
    """The findings in a group. Joined sources may clash by using one name, and those are checked again separately."""
    findings = run_tidy(group, settings, build)
    clashing = {finding.file for finding in findings if finding.is_compile_error}
    if not clashing or len(group) == 1:
        return findings
    if None not in clashing and len(clashing) < len(group):
        others = [finding for finding in findings if finding.file not in clashing]
        return others + check([file for file in group if file in clashing], settings, build)
    half = len(group) // 2
    findings = check(group[:half], settings, build)
    if any(finding.is_compile_error for finding in findings):
        return findings  # a real error, which may be in a header of all the others
    return findings + check(group[half:], settings, build)


def main(build: Path, jobs: int, files: list[str], since: str | None) -> int:
    settings = settings_by_source(build)
    unknown = [file for file in files if file not in settings]
    if unknown:
        sys.exit(f"no flags for {' '.join(unknown)}: is it built?")
    version = subprocess.run([CLANG_TIDY, "--version"], capture_output=True, text=True, check=True).stdout
    CACHE.mkdir(parents=True, exist_ok=True)
    entries = {file: cache_entry(file, settings[file], version) for file in files}
    same = unchanged_since(since) if since else set()
    changed = [file for file in files if not (entries[file].exists() or same >= set(inputs_of(file, settings[file])))]
    groups = groups_of(changed, settings)
    printed: set[str] = set()  # several groups report the same finding in a header
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        results = pool.map(lambda group: check(group, settings[group[0]], build), groups)
        for group, findings in zip(groups, results, strict=True):
            for finding in findings:
                if finding.text not in printed:
                    printed.add(finding.text)
                    print(finding.text, flush=True)
            # A compile error can hide findings in other files, and one in a header can concern them all.
            if not any(finding.is_compile_error or finding.file is None for finding in findings):
                for file in set(group) - {finding.file for finding in findings}:
                    entries[file].touch()
    print(f"{len(files)} files, {len(changed)} of them changed since they were last found clean")
    return 1 if printed else 0


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--since")
    parser.add_argument("build", type=Path)
    parser.add_argument("jobs", type=int)
    parser.add_argument("files", nargs="+")
    sys.exit(main(**vars(parser.parse_args())))
