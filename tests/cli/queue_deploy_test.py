#!/usr/bin/env python3
"""Deploys of a queue's consumer, for which no offsets exist. Usage: queue_deploy_test.py BINARY CATALOGUE."""

import json

from program_case import main
from testing import RealProcesses, shop


def consumer(*options, **keys):
    """The API is a service here, because a request that a deploy interrupts need not have a result."""
    scenario = shop(ship=options, **keys)
    scenario["services"]["api"] = scenario["programs"].pop("api")
    scenario["outputs"]["api"] = {"guarantee": "none"}
    return scenario


class QueueDeploy(RealProcesses):
    def deploy(self, code, scenario, *options):
        (self.folder / "old.yaml").write_text(json.dumps(consumer()))
        return self.results(code, scenario, "--previous", "old.yaml", "--failures", "", *options)

    def test_a_replay_from_the_beginning_is_no_pass(self):
        self.deploy(6, consumer("rewind", faults=[{"at": "3s", "deploy": "stop-start"}]))
        self.assertIn("as under a new consumer name", " ".join(self.text.split()))

    def test_the_kill_comes_at_a_delivery_and_finds_an_abandoned_message(self):
        scenario = consumer("abandon", deploy={"skip": ["rolling", "rollback"]})
        (search,) = self.deploy(1, scenario, "--quick")["real_searches"]
        self.assertEqual([fault["kind"] for fault in search["faults"] if fault["state"] == "failed"], ["kill"])
        self.assertIn("FAILED in virtual time", self.text)


if __name__ == "__main__":
    main()
