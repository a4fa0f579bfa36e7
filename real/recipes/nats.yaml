summary: NATS with JetStream, which by default acknowledges a message before it syncs it.
programs: [nats-server]
debian: [nats-server]
port: 4222
ready: Server is ready
cluster: true
# A key that begins with `jetstream.` or `cluster.` goes into that block of the configuration.
properties:
  - port=${WAVETANK_PORT}
  - server_name="${WAVETANK_NODE}"
  - jetstream.store_dir="${WAVETANK_DATA}"
  - cluster.name=wavetank
  - cluster.port=6222
start: |
  properties=$(printf '%s\n' "$@")
  block() { echo "$properties" | sed -n "s/^$1[.]//p"; }
  {
    echo "$properties" | grep -Ev '^(jetstream|cluster)[.]'
    printf 'jetstream {\n%s\n}\n' "$(block jetstream)"
    if [ "$WAVETANK_MEMBERS" != "$WAVETANK_NODE" ]; then
      routes=$(echo "$WAVETANK_MEMBERS" | sed -E "s|[^,]+|\"nats://&:$(block cluster | sed -n 's/^port=//p')\"|g")
      printf 'cluster {\n%s\nroutes=[%s]\n}\n' "$(block cluster)" "$routes"
    fi
  } >"$TMPDIR/nats.conf"
  exec nats-server -c "$TMPDIR/nats.conf"
# The query is a stream, and the body of each of its messages is a row.
read: |
  exec python3 -IS - "$1" <<'END'
  import base64, json, os, socket, sys
  server = socket.create_connection((os.environ["WAVETANK_HOST"], os.environ["WAVETANK_PORT"]), timeout=5)
  lines = server.makefile("rb")
  inbox = "_INBOX." + os.urandom(8).hex()
  server.sendall(f'CONNECT {{"verbose":false}}\r\nSUB {inbox} 1\r\n'.encode())
  sequence = 0
  while True:
      request = json.dumps({"seq": sequence + 1, "next_by_subj": ">"})
      server.sendall(f"PUB $JS.API.STREAM.MSG.GET.{sys.argv[1]} {inbox} {len(request)}\r\n{request}\r\n".encode())
      while not next(lines).startswith(b"MSG"):
          pass
      reply = json.loads(next(lines))
      if "error" in reply:
          no_further_message = reply["error"].get("err_code") == 10037
          sys.exit(0 if no_further_message else reply["error"]["description"])
      sequence = reply["message"]["seq"]
      sys.stdout.buffer.write(base64.b64decode(reply["message"].get("data", "")).rstrip(b"\n") + b"\n")
  END
timeouts:
  ping_interval: {default: 2min, times: 3}
