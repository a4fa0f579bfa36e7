summary: PostgreSQL. The user `postgres` needs no password.
programs: [initdb, postgres, psql]
folders: [/usr/lib/postgresql/*/bin]
debian: [postgresql]
conda_forge: [postgresql]
port: 5432
ready: PostgreSQL is ready
properties:
  - port=${WAVETANK_PORT}
  - unix_socket_directories=${WAVETANK_DATA}
start: |
  cd "$WAVETANK_DATA"
  export LC_ALL=C.UTF-8 LANGUAGE=
  # The folder gets its name only when it is complete, because a kill can interrupt initdb.
  if [ ! -d db ]; then
    rm -rf new
    initdb --username postgres --auth trust --encoding UTF8 new
    mv new db
  fi
  for property; do
    set -- "$@" -c "$property"
    shift
  done
  # A property can translate the log or send it to a file. The first line here is the server's id, and the last its state.
  {
    until [ "$(sed -n '1p;8s/ //gp' db/postmaster.pid 2>/dev/null | tr -d '\n')" = "$$ready" ]; do sleep 0.2; done
    echo PostgreSQL is ready
  } &
  exec postgres -D db "$@"
# The query is a table or a SELECT statement.
read: |
  case $1 in *[[:space:]]*) set -- "(${1%;})" ;; esac
  export PGCLIENTENCODING=UTF8
  exec psql -XAt -h "$WAVETANK_HOST" -p "$WAVETANK_PORT" -U postgres -c "SELECT to_jsonb(wavetank_row) FROM $1 wavetank_row"
timeouts:
  idle_in_transaction_session_timeout: {unit: 1ms}
  idle_session_timeout: {unit: 1ms}
