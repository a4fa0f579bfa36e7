extends: scenario.yaml
name: storm-fixed
summary: Each bolt anchors its tuples.
workers: {command: [java, "@jvm.options", -cp, "build/classes:build/dependency/*", Shipping, --anchor]}
