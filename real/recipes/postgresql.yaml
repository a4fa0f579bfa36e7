summary: PostgreSQL. The user `postgres` needs no password.
programs: [initdb, postgres, psql]
folders: [/usr/lib/postgresql/*/bin]
debian: [postgresql]
conda_forge: [postgresql]
port: 5432
ready: ready to accept connections
properties:
  - port=${WAVETANK_PORT}
  - unix_socket_directories=${WAVETANK_DATA}
start: |
  cd "$WAVETANK_DATA"
  # The folder gets its name only when it is complete, because a kill can interrupt initdb.
  if [ ! -d db ]; then
    rm -rf new
    initdb --username postgres --auth trust new
    mv new db
  fi
  for property; do
    set -- "$@" -c "$property"
    shift
  done
  exec postgres -D db "$@"
# The query is a table or a SELECT statement.
read: |
  case $1 in *[[:space:]]*) set -- "(${1%;})" ;; esac
  exec psql -XAt -h "$WAVETANK_HOST" -p "$WAVETANK_PORT" -U postgres -c "SELECT to_jsonb(wavetank_row) FROM $1 wavetank_row"
timeouts:
  idle_in_transaction_session_timeout: {unit: 1ms}
  idle_session_timeout: {unit: 1ms}
