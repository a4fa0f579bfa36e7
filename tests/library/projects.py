#!/usr/bin/env python3
"""Builds and tests the examples and the tutorial outside the checkout, as another project would.

usage: projects.py installed BUILD   against `cmake --install BUILD`, in a temporary prefix
       projects.py deb FILE          against an unpacked Debian package; also searches for the three Paxos bugs
       projects.py git URL COMMIT    the examples only, with FetchContent, inside a parent project
"""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/docs"))
sys.path.insert(0, str(ROOT / "tests/released"))
from examples import matches  # noqa: E402
from unpack import unpack  # noqa: E402

JOBS = int(os.environ.get("CMAKE_BUILD_PARALLEL_LEVEL", len(os.sched_getaffinity(0))))
# The libraft example is written for the version in Debian 12.
HAS_LIBRAFT = subprocess.run(["pkg-config", "--exact-version=0.15.0", "raft"], check=False).returncode == 0
EXAMPLES = ("paxos", "libraft") if HAS_LIBRAFT else ("paxos",)
STRICT = "-DCMAKE_CXX_FLAGS=-Wall -Wextra -Wno-missing-field-initializers -Werror"
BUGS = ("unsynced-promise", "reused-ballot", "stale-read")
FRAMEWORKS = {
    "glog/logging.h": 'void f(int n) { CHECK(n > 0) << "n"; LOG(INFO) << n; WAVETANK_CHECK(n > 0, "{}", n); }',
    "catch2/catch.hpp": 'TEST_CASE("t") { CHECK(1 > 0); REQUIRE(1 > 0); WAVETANK_CHECK(1 > 0); }',
    "gtest/gtest.h": "TEST(A, b) { EXPECT_TRUE(1 > 0); WAVETANK_CHECK(1 > 0); }",
}


def run(*command: str | Path, cwd: Path | None = None, status: int = 0, stdin: str = "") -> str:
    done = subprocess.run(command, cwd=cwd, input=stdin, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          check=False)
    shown = " ".join(map(str, command))
    assert done.returncode == status, f"{shown}: exit code {done.returncode}\n{done.stdout[-6000:]}"
    return done.stdout


def check_headers(prefix: Path) -> None:
    """Every public header compiles after each test framework, and defines only macros named WAVETANK_*."""
    headers = sorted((prefix / "include/wavetank").glob("*.h"))
    assert [path.name for path in (prefix / "include").iterdir()] == ["wavetank"]
    macros = re.findall(r"^\s*#\s*(?:define|undef)\s+(\w+)", "".join(path.read_text() for path in headers), re.M)
    assert macros and all(name.startswith("WAVETANK_") for name in macros), macros
    for path in headers:
        assert "yet stable" not in path.read_text(), f"{path.name} is marked as unstable"
    includes = "".join(f"#include <wavetank/{path.name}>\n" for path in headers)
    for framework, code in FRAMEWORKS.items():
        if framework == "catch2/catch.hpp" and not Path("/usr/include", framework).exists():
            framework = "catch2/catch_test_macros.hpp"  # Catch2 3
        run("c++", "-std=c++23", "-fsyntax-only", "-Werror", "-DGLOG_USE_GLOG_EXPORT", f"-I{prefix}/include",
            "-xc++", "-", stdin=f"#include <{framework}>\n{includes}{code}\n")


def check_commands(build: Path, source: str) -> None:
    """A user's source gets the determinism flags, and no include path of Wavetank but the public one."""
    entries = json.loads((build / "compile_commands.json").read_text())
    entry = next(entry for entry in entries if source in entry["file"])
    assert "-ffp-contract=off" in entry["command"] and "-fsigned-char" in entry["command"], entry
    folders = re.findall(r"(?:-I|-isystem )(\S+)", entry["command"])
    assert folders and all(folder.endswith("/include") for folder in folders), entry


def build_and_test(source: Path, *options: str) -> Path:
    build = source / "build"
    run("cmake", "-G", "Ninja", "-S", source, "-B", build, "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON", *options)
    run("cmake", "--build", build)
    run("ctest", "--test-dir", build, "--no-tests=error", "--output-on-failure")
    return build


def check_example(name: str, folder: Path, *options: str) -> None:
    source = Path(shutil.copytree(ROOT / "examples" / name, folder / name, ignore=shutil.ignore_patterns("build")))
    check_commands(build_and_test(source, STRICT, *options), ".c")


def check_released_program(folder: Path) -> None:
    """A program that was written for an earlier release builds unchanged, and passes its scenarios."""
    unpack(ROOT / "tests/released/feebe2a/library", folder)
    build_and_test(folder, STRICT)


def check_tutorial(folder: Path) -> None:
    """Follows the page: writes its files, applies its patch, runs its commands and compares their output."""
    folder.mkdir()
    page = (ROOT / "docs/library-tutorial.md").read_text()
    blocks = re.findall(r"^<!-- ([a-z ]+): ([^\n]*) -->\n```(\w+)\n(.*?)^```$", page, re.M | re.S)
    assert len(blocks) == page.count("\n```\n"), "a block of the tutorial has no comment that says what it is"
    assert sum(text.count("\n") for _, _, language, text in blocks if language == "cpp") < 150
    for kind, name, _, text in blocks:
        if kind == "file":
            (folder / name).parent.mkdir(exist_ok=True)
            (folder / name).write_text(text)
        elif kind == "patch":
            old, new = ("".join(line[1:] for line in text.splitlines(True) if line[0] == sign) for sign in "-+")
            assert old in (folder / name).read_text()
            (folder / name).write_text((folder / name).read_text().replace(old, new))
        else:
            for step in re.split(r"^\$ ", text, flags=re.M)[1:]:
                command, *shown = step.splitlines()
                output = run("bash", "-c", command, cwd=folder, status=int("# exits with 1" in command))
                printed = iter(output.split("\n"))
                for line in shown:
                    skipped = not line.strip() or line.strip() == "…"
                    assert skipped or any(matches(line, each) for each in printed), f"missing: {line}\n{output}"


def check_search(paxos: Path) -> None:
    """On one core, explore finds each bug within a minute, shrink leaves at most three faults, and none is no alarm."""
    explore = (paxos / "build/paxos", "explore", paxos / "scenarios/leader-crash.yaml", "-j", "1", "--budget", "60s")
    for bug in BUGS:
        failures = paxos / "build" / bug
        began = time.monotonic()
        run(*explore, "--set", f"paxos.bug={bug}", "--max-fail", "1", "--failures", failures, status=1)
        seconds = time.monotonic() - began
        (found,) = failures.glob("*.yaml")
        run(explore[0], "shrink", found, "-j", "1", "-o", failures / "small.yaml", "--failures", failures)
        faults = len(re.findall(r"^  - ", (failures / "small.yaml").read_text().split("\nfaults:")[1], re.M))
        print(f"{bug}: found in {seconds:.1f} s, shrunk to {faults} faults", flush=True)
        assert 1 <= faults <= 3
        output = run(explore[0], "run", failures / "small.yaml", "--failures", "", status=1)
        assert "agreement" in output or "linearizability" in output, output
        run(explore[0], "run", failures / "small.yaml", "--set", "paxos.bug=none", "--failures", "")
    run(*explore, "--failures", paxos / "build/none")
    generated = (explore[0], "explore", "--system", "paxos", "--failures", paxos / "build/generated")
    assert re.search(r"paxos.replicas +drawn", run(*generated, "--list-settings"))
    run(*generated, "--runs", "100")
    run(*generated, "--set", "paxos.bug=stale-read", "--runs", "2000", "--max-fail", "1", status=1)


def check_prefix(prefix: Path, folder: Path, *options: str) -> None:
    os.environ["CMAKE_PREFIX_PATH"] = str(prefix)
    with ThreadPoolExecutor(JOBS) as pool:
        checks = [pool.submit(check_tutorial, folder / "tutorial"), pool.submit(check_headers, prefix),
                  pool.submit(check_released_program, folder / "released"),
                  *(pool.submit(check_example, name, folder, *options) for name in EXAMPLES)]
        for check in checks:
            check.result()


def check_git(url: str, commit: str, folder: Path) -> None:
    """The parent has targets with the names of Wavetank's modules, and must not build the program or its systems."""
    for name in EXAMPLES:
        shutil.copytree(ROOT / "examples" / name, folder / name, ignore=shutil.ignore_patterns("build"))
    (folder / "CMakeLists.txt").write_text("""cmake_minimum_required(VERSION 4.4)
project(parent LANGUAGES CXX)
enable_testing()
foreach(name env io sim faults scenarios reports cli engine main commit where benches planted)
  add_custom_target(${name})
endforeach()
""" + "".join(f"add_subdirectory({name})\n" for name in EXAMPLES))
    launcher = ["-DCMAKE_CXX_COMPILER_LAUNCHER=ccache"] if shutil.which("ccache") else []
    unused = [f"-DCMAKE_DISABLE_FIND_PACKAGE_{name}=ON" for name in ("CURL", "GTest", "benchmark")]
    os.environ.update(CCACHE_BASEDIR=str(folder), CCACHE_NOHASHDIR="1", CCACHE_DEPEND="1",
                      CCACHE_SLOPPINESS="pch_defines,time_macros,include_file_mtime,include_file_ctime")
    build = build_and_test(folder, f"-DWAVETANK_GIT={url}", f"-DWAVETANK_TAG={commit}", *launcher, *unused)
    check_commands(build, "paxos/main.cc")
    libraries = [path.name for path in build.rglob("*.a")]
    unwanted = re.compile(r"_(engine|systems|tuning\.|import|verify\.|program)")
    assert libraries and not any(map(unwanted.search, libraries)), libraries


def main() -> None:
    with tempfile.TemporaryDirectory(prefix="wavetank-examples-") as name:
        folder = Path(name)
        match sys.argv[1:]:
            case ["installed", build]:
                run("cmake", "--install", build, "--prefix", folder / "usr")
                check_prefix(folder / "usr", folder, "-DCMAKE_UNITY_BUILD=ON")
            case ["deb", package]:
                run("dpkg-deb", "--extract", package, folder)
                check_prefix(folder / "usr", folder, "-DCMAKE_BUILD_TYPE=Release", "-DCMAKE_UNITY_BUILD=ON")
                check_search(folder / "paxos")
            case ["git", url, commit]:
                check_git(url, commit, folder)
            case _:
                sys.exit(__doc__)


if __name__ == "__main__":
    main()
