"""`wavetank explain` for commands, options and the reference's rules. Usage: explain_test.py BINARY CATALOGUE."""

import re

from program_case import ProgramCase, main


class Explain(ProgramCase):
    def test_an_option_is_shown_with_its_commands_and_its_rule(self):
        text = self.wavetank(0, "explain", "--resume")
        self.assertRegex(text, r"^--resume FILE, an option of test\b")
        self.assertIn("test/search", text)

    def test_a_command_is_shown_with_its_summary(self):
        self.assertRegex(self.wavetank(0, "explain", "tune"), r"Command: tune Compare checkpoint intervals")

    def test_each_listed_rule_is_printed_by_its_command(self):
        places = re.findall(r"(?m)^  wavetank explain (\S+#\S+)$", self.output(0, "explain", "flink"))
        self.assertGreater(len(places), 1)
        for place in places:
            text = self.output(0, "explain", place)
            self.assertIn(f"(docs/reference/{place.split('#')[0]}.md)\n", text)
            self.assertNotRegex(text, r"<!--|\]\(\S+\.md")

    def test_an_unknown_option_is_an_error_and_the_help_is_still_the_help(self):
        self.assertIn("'--no-such-option'", self.output(2, "explain", "--no-such-option"))
        self.assertIn("Usage: wavetank explain", self.output(0, "explain", "--help"))


if __name__ == "__main__":
    main()
