"""Checks that the product still has each message that docs/inconclusive.md quotes.

A message is a code span in the first column of a table, with … for its variable parts. Each fixed part must be in a
string literal of the product, so that a reader who searches the page for the words on the screen finds them.
"""

import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "docs/inconclusive.md"
NOT_THE_PRODUCT = ("build", "examples", "tests", "tools", ".")

LITERAL = r'"(?:[^"\\\n]|\\.)*"'
# Comments, raw strings and characters are matched too, because a quotation mark in them begins no literal.
TOKEN = re.compile(rf"""//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|'\\?.'|(?P<adjacent>(?:{LITERAL}\s*)+)""", re.DOTALL)


def quoted_messages(page: str) -> list[str]:
    first_cells = re.findall(r"(?m)^\| (.*?) \|", page)
    return [message for cell in first_cells for message in re.findall(r"`([^`]+)`", cell)]


def string_literals(source: str) -> list[str]:
    """The texts in C++ source code, with adjacent literals joined as the compiler joins them."""
    runs = (token["adjacent"] for token in TOKEN.finditer(source) if token["adjacent"])
    return ["".join(literal[1:-1] for literal in re.findall(LITERAL, run)).replace('\\"', '"') for run in runs]


def product_literals() -> list[str]:
    folders = [path for path in ROOT.iterdir() if path.is_dir() and not path.name.startswith(NOT_THE_PRODUCT)]
    sources = [path for folder in folders for pattern in ("*.cc", "*.h") for path in folder.rglob(pattern)]
    return [literal for path in sources for literal in string_literals(path.read_text(encoding="utf-8"))]


def missing_parts(page: str, literals: list[str]) -> list[str]:
    """The fixed parts of the page's messages that no literal contains."""
    text = "\n".join(literals)
    parts = [part.strip() for message in quoted_messages(page) for part in message.split("…")]
    return [part for part in parts if part not in text]


class MessagesTest(unittest.TestCase):
    def test_the_product_has_each_message_of_the_page(self) -> None:
        missing = missing_parts(PAGE.read_text(encoding="utf-8"), product_literals())
        self.assertEqual(missing, [], f"{PAGE.relative_to(ROOT)} quotes words that the product does not print")

    def test_each_row_of_the_page_quotes_a_message(self) -> None:
        rows = re.findall(r"(?m)^\| (?!message \|).*", PAGE.read_text(encoding="utf-8"))
        self.assertTrue(rows)
        self.assertEqual([row for row in rows if not quoted_messages(row)], [])

    def test_a_reworded_message_is_missing(self) -> None:
        page = "| `fault … had no effect`, `no input` | Set `anything`. |"
        source = 'format("fault {} changed nothing", id); print("no input");'
        self.assertEqual(missing_parts(page, string_literals(source)), ["had no effect"])

    def test_a_comment_is_no_message(self) -> None:
        source = '// Prints "no input".\n/* "no input" */'
        self.assertEqual(missing_parts("| `no input` | |", string_literals(source)), ["no input"])

    def test_adjacent_literals_are_joined(self) -> None:
        source = 'if (c == \'"\') print("had no "\n    "effect", "at all");'
        self.assertEqual(string_literals(source), ["had no effect", "at all"])


if __name__ == "__main__":
    unittest.main()
