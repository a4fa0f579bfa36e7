"""Prints the committed rows of an Iceberg table as JSON lines.

Usage: iceberg_rows.py WAREHOUSE/DATABASE/TABLE, for a table of a Hadoop catalog below WAVETANK_SHARED/remote.
"""
import json
import os
import re
import sys
from pathlib import Path


def latest_metadata(table: Path) -> Path | None:
    """A commit is the creation of its metadata file. version-hint.text follows later, and a kill can prevent that."""
    versions = {int(match[1]): path for path in table.glob("metadata/v*.metadata.json")
                if (match := re.match(r"v(\d+)\.", path.name))}
    return versions[max(versions)] if versions else None


def rows_of(metadata: Path) -> str:
    from pyiceberg.table import StaticTable  # type: ignore[import-not-found]  # takes about a second, so only a new version pays for it

    rows = StaticTable.from_metadata(str(metadata)).scan().to_arrow().to_pylist()
    return "".join(json.dumps(row, default=str) + "\n" for row in rows)


def main() -> None:
    metadata = latest_metadata(Path(os.environ["WAVETANK_SHARED"], "remote", sys.argv[1]))
    if metadata is None:
        return
    # Wavetank reads the table every few seconds, and a version never changes.
    known = Path(os.environ["WAVETANK_DATA"], metadata.name + ".rows")
    if not known.exists():
        known.with_suffix(".partial").write_text(rows_of(metadata))
        known.with_suffix(".partial").rename(known)
    sys.stdout.write(known.read_text())


if __name__ == "__main__":
    main()
