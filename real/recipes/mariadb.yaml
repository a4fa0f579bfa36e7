summary: MariaDB with the database `test`. It accepts every user.
programs: [mariadbd, mariadb]
debian: [mariadb-server-core, mariadb-client-core]
port: 3306
ready: ready for connections
properties:
  - port=${WAVETANK_PORT}
  - bind_address=127.0.0.1
  # A client could not reach a Unix socket in the data folder, so there is none.
  - socket=
  - character_set_server=utf8mb4
  - skip_grant_tables=1
  - skip_name_resolve=1
  - innodb_log_file_size=8M
  - innodb_use_native_aio=0
start: |
  for property; do
    set -- "$@" "--$property"
    shift
  done
  # New InnoDB files survive a kill only after one clean shutdown.
  if [ ! -d "$WAVETANK_DATA/db" ]; then
    rm -rf "$WAVETANK_DATA/new"
    mkdir "$WAVETANK_DATA/new"
    echo 'CREATE DATABASE test;' | mariadbd --no-defaults --datadir="$WAVETANK_DATA/new" "$@" --bootstrap
    mv "$WAVETANK_DATA/new" "$WAVETANK_DATA/db"
  fi
  exec mariadbd --no-defaults --datadir="$WAVETANK_DATA/db" "$@"
# The query is a table or a SELECT statement.
read: |
  case $1 in *[[:space:]]*) ;; *) set -- "SELECT * FROM $1" ;; esac
  exec mariadb --no-defaults --default-character-set=utf8mb4 --protocol tcp -h "$WAVETANK_HOST" -P "$WAVETANK_PORT" test -e "$1"
format: tsv
timeouts:
  wait_timeout: {default: 8h}
