"""A Compose file is recognised, and gets the draft of a scenario."""

import os
import re

from program_case import ProgramCase, main

SMALL = "services:\n  queue: {image: redis}\n  worker: {build: ., command: python3 worker.py}\n"
SHOP = """
x-common: &common
  build: {context: ./app}
  environment: &variables
    DATABASE_URL: postgres://shop:hunter2@main_db:5432/shop?sslmode=disable
    LOG_LEVEL: ${LOG_LEVEL:-${DEFAULT_LEVEL:-info}}
    CACHE_HOST: cache
services:
  api:
    <<: *common
    command: sh -c 'exec serve --home $$HOME --password tiger3 --login ${API_TOKEN:-lion4}'
    ports: [{target: 53, protocol: udp}, {target: 8000, published: 80}]
    depends_on: {billing: {condition: service_started}}
  billing:
    image: example.org:5000/shop/billing:1.2
    entrypoint: [python3, billing.py]
    command: [--region, "${REGION}", hunter2]
    environment: [MODE=fast, LICENSE, AWS_ACCESS_KEY_ID=AKIAPUMA5, ADMIN_PIN=987654, HOOK=https://example.org/T0/lynx6]
    env_file: .env
    ports: ["127.0.0.1:${PORT:-9000}:9001/tcp"]
    deploy: {replicas: 2}
  main_db:
    image: postgres:16-alpine
    command: postgres -c synchronous_commit=off
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: hunter2}
  cache:
    image: docker.io/library/redis:7
    command: |
      redis-server
      --appendonly yes
      --requirepass ocelot7
"""
KAFKA = """
services:
  zookeeper: {image: confluentinc/cp-zookeeper:7.6.0}
  broker:
    image: confluentinc/cp-kafka:7.6.0
    environment:
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://broker:29092,HOST://localhost:9092
  topics: {image: confluentinc/cp-kafka:7.6.0, command: kafka-topics --create --topic orders}
  registry: {image: confluentinc/cp-schema-registry:7.6.0}
  console: {image: provectuslabs/kafka-ui}
"""


class Compose(ProgramCase):
    def setUp(self):
        super().setUp()
        self.draft = self.folder / "wavetank-test.yaml"

    def draft_of(self, text):
        (self.folder / "compose.yaml").write_text(text)
        self.assertIn("this is a Compose file", self.output(2, "test", "compose.yaml", "--quick"))
        return self.draft.read_text()

    def test_validate_and_run_print_the_draft_and_write_no_file(self):
        for version in ("", 'version: "3"\n', "version: 2\n", "version: '3.8'\nname: shop\n"):
            (self.folder / "compose.yaml").write_text(version + SMALL)
            for command in ("validate", "run"):
                text = self.output(2, command, "compose.yaml")
                self.assertIn("this is a Compose file", text)
                self.assertIn("use: redis", text)
                self.assertNotRegex(text, "upgrade|unknown key")
        self.assertEqual(os.listdir(self.folder), ["compose.yaml"])

    def test_a_draft_is_refused_until_its_blanks_are_filled_in(self):
        draft = self.draft_of(SMALL)
        self.assertIn("command: [python3, worker.py]", draft)
        for command in ("validate", "test"):
            text = self.output(2, command, self.draft.name)
            self.assertRegex(text, r"wavetank-test.yaml:\d+:\d+: inputs.requests.file: fill in a file")
            self.assertIn("still a draft", text)

    def test_a_filled_draft_is_valid(self):
        (self.folder / "orders").write_text('{"orders": "o-1001"}\n')
        (self.folder / "app").mkdir()
        for compose in (SMALL, SHOP, KAFKA):
            filled = re.sub("<fill in: NAME=VALUE[^>]*>", "A=b", self.draft_of(compose))
            self.draft.write_text(re.sub("<fill in: [^>]*>", "orders", filled))
            self.output(0, "validate", self.draft.name)
            self.draft.unlink()

    def test_an_edited_draft_is_not_replaced(self):
        draft = self.draft_of(SMALL)
        self.draft.write_text("mine")
        for _ in range(2):
            self.assertEqual(self.draft_of(SMALL), "mine")
        self.assertEqual((self.folder / "wavetank-test-2.yaml").read_text(), draft)
        self.assertEqual(len(os.listdir(self.folder)), 3)

    def test_services_keep_their_commands_variables_ports_and_names(self):
        draft = self.draft_of(SHOP)
        for part in ('use: postgresql\n    addresses: ["main_db:5432"]\n    properties: ["synchronous_commit=off"]',
                     '"appendonly=yes"', "directory: app\n    port: 8000", "count: 2\n    port: 9001",
                     "--home $HOME", "LOG_LEVEL=info", "CACHE_HOST=cache", "MODE=fast", "inherit_env: [LICENSE]",
                     "@main_db:5432/shop?sslmode=disable", "<fill in: the value of REGION>", "`env_file`",
                     "creates the user shop and the database shop in main-db", "kafka: {enabled: false}"):
            self.assertIn(part, draft)
        self.assertLess(draft.index("  billing:"), draft.index("  api:"))

    def test_no_secret_is_copied(self):
        (self.folder / ".env").write_text("REGION=jaguar8\n")
        text = self.draft_of(SHOP) + self.output(2, "validate", "compose.yaml")
        self.assertNotRegex(text, "hunter2|tiger3|lion4|PUMA5|987654|lynx6|ocelot7|jaguar8")

    def test_a_kafka_image_becomes_the_built_in_kafka(self):
        draft = self.draft_of(KAFKA)
        for part in ('addresses: ["broker:29092", "broker:9092"]', "schema_registry: true", "what topics creates",
                     "  console-app:\n"):
            self.assertIn(part, draft)
        self.assertNotRegex(draft, "zookeeper|enabled: false|brokers:")

    def test_a_scenario_with_a_key_of_compose_is_no_compose_file(self):
        (self.folder / "shop.yaml").write_text("version: 2\nname: shop\nsystem: application\n" + SMALL)
        self.assertIn("unknown key 'image'", self.output(2, "test", "shop.yaml"))
        self.assertFalse(self.draft.exists())


if __name__ == "__main__":
    main()
