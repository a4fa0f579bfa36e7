"""Packs wavetank-standalone as a tarball and as a wheel, with the licences of the libraries in it.

usage: pack.py BUILD_FOLDER OUTPUT_FOLDER
"""

import platform
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
GLIBC_LIBRARY = re.compile(r"(libc|libm|ld-linux[\w-]*)\.so\.\d")
# In the program, but not in the link map: headers, and the libraries that are compiled from source.
# Boost's licence requires no notice for object code.
COMPILED_IN = {
    "libcli11-dev", "nlohmann-json3-dev",
    "libfmt-dev", "libmuparser-dev", "libsimdjson-dev",
}
METADATA = """\
Metadata-Version: 2.1
Name: wavetank
Version: {version}
Summary: Deterministic fault-injection simulator for stream processing
License: Apache-2.0; see THIRD-PARTY-LICENSES for the bundled libraries
Classifier: Operating System :: POSIX :: Linux
Description-Content-Type: text/markdown

Installs the `wavetank` command with its scenario catalogue. Start with `wavetank run smoke`.
"""


def output_of(*command: str | Path) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def required_glibc(program: Path) -> int:
    """The minor version of the oldest glibc that runs the program. Exits if it needs any other library."""
    headers = output_of("objdump", "--private-headers", program)
    others = [name for name in re.findall(r"NEEDED +(\S+)", headers) if not GLIBC_LIBRARY.fullmatch(name)]
    if others:
        sys.exit(f"{program} is not self-contained: it needs {', '.join(others)}")
    return max(int(minor) for minor in re.findall(r"GLIBC_2\.(\d+)", headers))


def bundled_packages(link_map: Path) -> list[str]:
    loaded = re.findall(r"^LOAD (/.+\.a)$", link_map.read_text(), re.MULTILINE)
    # The others are Wavetank's own, and GCC's runtime, whose licence requires no notice.
    archives = {path for name in loaded if (path := Path(name).resolve()).is_relative_to("/usr/lib")}
    owners = output_of("dpkg-query", "--search", *archives).splitlines()
    return sorted({line.split(":")[0] for line in owners} | COMPILED_IN)


def third_party_licences(packages: list[str]) -> str:
    """Debian's copyright file and notices for each library, and the licence texts that they refer to."""
    sections = {}
    for package in packages:
        folder = Path("/usr/share/doc", package)
        source = output_of("dpkg-query", "--show", "--showformat=${source:Package} ${source:Version}\n", package)
        sections[source.splitlines()[0]] = output_of("zcat", "--force", folder / "copyright", *folder.glob("NOTICE*"))
    head = "This program contains code from these Debian source packages. Their files also cover parts that it omits.\n"
    head += "".join(f"\n  {name}" for name in sorted(sections))
    referenced = set(re.findall(r"/usr/share/common-licenses/[\w.-]*\w", "".join(sections.values())))
    texts = [(name, Path(name).read_text()) for name in sorted(referenced) if Path(name).exists()]
    return head + "".join(f"\n\n===== {name} =====\n\n{text}" for name, text in sorted(sections.items()) + texts)


def write_licences(folder: Path, third_party: str) -> None:
    shutil.copyfile(ROOT / "LICENSE", folder / "LICENSE")
    (folder / "THIRD-PARTY-LICENSES").write_text(third_party)


def owned_by_root(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = "root"
    entry.mode = 0o755 if entry.mode & 0o100 else 0o644
    return entry


def pack_tarball(program: Path, version: str, licences: str, output: Path) -> None:
    """An installation prefix without the C++ library and the catalogue's files."""
    name = f"wavetank-{version}-linux-{platform.machine()}"
    with tempfile.TemporaryDirectory() as folder, tarfile.open(output / f"{name}.tar.gz", "w:gz") as tarball:
        share = Path(folder, "share")
        output_of("cmake", "--install", program.parent, "--prefix", folder)
        shutil.rmtree(share / "wavetank/catalog")
        write_licences(share / "doc/wavetank", licences)
        tarball.add(program, f"{name}/bin/wavetank", filter=owned_by_root)
        # No entries for directories: unpacking them would change the permissions of those in /usr/local.
        for file in sorted(path for path in share.rglob("*") if path.is_file()):
            tarball.add(file, f"{name}/{file.relative_to(folder)}", filter=owned_by_root)


def pack_wheel(program: Path, version: str, licences: str, output: Path) -> None:
    """The program is the wheel's script, so no Python runs when it starts."""
    tag = f"py3-none-manylinux_2_{required_glibc(program)}_{platform.machine()}"
    with tempfile.TemporaryDirectory() as folder:
        scripts = Path(folder, f"wavetank-{version}.data/scripts")
        scripts.mkdir(parents=True)
        shutil.copy(program, scripts / "wavetank")
        info = Path(folder, f"wavetank-{version}.dist-info")
        info.mkdir()
        (info / "METADATA").write_text(METADATA.format(version=version))
        (info / "WHEEL").write_text(f"Wheel-Version: 1.0\nGenerator: wheel pack\nRoot-Is-Purelib: false\nTag: {tag}\n")
        write_licences(info, licences)
        output_of(sys.executable, "-m", "wheel", "pack", "--dest-dir", output, folder)


def main(build: Path, output: Path) -> None:
    program = build.resolve() / "wavetank-standalone"
    version = output_of(build / "wavetank", "--version").split()[1]
    licences = third_party_licences(bundled_packages(program.with_suffix(".map")))
    pack_wheel(program, version, licences, output)
    pack_tarball(program, version, licences, output)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(Path(sys.argv[1]), Path(sys.argv[2]))
