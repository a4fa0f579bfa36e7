#!/usr/bin/env python3
"""Deploys of a queue's consumer, for which no offsets exist. Usage: queue_deploy_test.py BINARY CATALOGUE."""

import json

from testing import RealProcesses, main, shop


class QueueDeploy(RealProcesses):
    def deploy(self, code, scenario, *options):
        (self.folder / "old.yaml").write_text(json.dumps(shop()))
        return self.results(code, scenario, "--previous", "old.yaml", "--failures", "", *options)

    def test_a_replay_from_the_beginning_is_no_pass(self):
        self.deploy(6, shop(ship=["renamed"], faults=[{"at": "3s", "deploy": "stop-start"}]))
        self.assertIn("as under a new consumer name", " ".join(self.text.split()))

    def test_the_kill_comes_at_a_delivery(self):
        scenario = shop(deploy={"skip": ["rolling", "rollback"]})
        (search,) = self.deploy(0, scenario, "--quick")["real_searches"]
        (kill,) = [fault for fault in search["faults"] if "killed again" in fault["description"]]
        self.assertIn("service.deliver", json.dumps(kill))
        self.assertRegex(self.text, r"PASSED \(quick: .*\) in virtual time")


if __name__ == "__main__":
    main()
