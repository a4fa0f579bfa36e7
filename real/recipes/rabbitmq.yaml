summary: RabbitMQ. The user `guest` has the password `guest`.
programs: [rabbitmq-server, rabbitmqctl]
# Debian's programs on the PATH work only for root and for the user `rabbitmq`.
folders: [/usr/lib/rabbitmq/bin]
conda_forge: [rabbitmq-server=4.2]
port: 5672
ready: Server startup complete
cluster: true
properties:
  - listeners.tcp.default=${WAVETANK_PORT}
  - loopback_users=none
start: |
  export HOME="$WAVETANK_DATA" RABBITMQ_MNESIA_BASE="$WAVETANK_DATA/db" RABBITMQ_LOG_BASE="$TMPDIR" RABBITMQ_LOGS=-
  export RABBITMQ_CONFIG_FILE="$TMPDIR/rabbitmq.conf" RABBITMQ_ENABLED_PLUGINS_FILE="$WAVETANK_DATA/plugins"
  export RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-setcookie wavetank"
  export RABBITMQ_NODENAME="rabbit@$WAVETANK_NODE"
  # Without isolation, a node has no host name of its own.
  [ "$(uname -n)" = "$WAVETANK_NODE" ] || RABBITMQ_NODENAME=rabbit@localhost
  if [ "$WAVETANK_MEMBERS" != "$WAVETANK_NODE" ]; then
    set -- "$@" cluster_formation.peer_discovery_backend=classic_config
    for member in $(echo "$WAVETANK_MEMBERS" | tr , ' '); do
      set -- "$@" "cluster_formation.classic_config.nodes.${member##*-}=rabbit@$member"
    done
  fi
  printf '%s\n' "$@" >"$RABBITMQ_CONFIG_FILE"
  exec rabbitmq-server
# The query is a queue, and the only row has its depth. Reading its messages would count as their delivery.
read: |
  [ "$WAVETANK_HOST" = localhost ] || WAVETANK_HOST=$WAVETANK_HOST-1
  export HOME="$TMPDIR" LC_ALL=C.UTF-8 RABBITMQ_CTL_ERL_ARGS="+S 1 +sbwt none +sbwtdcpu none +sbwtdio none"
  queues=$(rabbitmqctl --erlang-cookie wavetank -n "rabbit@$WAVETANK_HOST" --silent list_queues name messages 2>"$TMPDIR/errors") ||
    { cat "$TMPDIR/errors" >&2; exit 1; }
  echo "$queues" | QUEUE=$1 awk -F '\t' '
    $1 == ENVIRON["QUEUE"] { print "queue\tmessages"; print; found = 1 }
    END { if (!found) { print "RabbitMQ has no queue " ENVIRON["QUEUE"] >"/dev/stderr"; exit 1 } }'
format: tsv
timeouts:
  heartbeat: {default: 60s, times: 3}
  consumer_timeout: {default: 30min, unit: 1ms}
