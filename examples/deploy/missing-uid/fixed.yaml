# Gives the operator a uid, and claims its state by the id that the failure has printed. The previous job cannot know
# that uid, so this one deploy cannot be rolled back.
extends: previous.yaml
name: missing-uid
flink: {arguments: [--filter, --previous-id, 208db019a44a0d6397b62c3a4668b485]}
deploy: {skip: [rollback]}
