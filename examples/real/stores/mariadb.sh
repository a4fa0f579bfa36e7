#!/bin/sh
# Starts MariaDB with the database `shop` in the service's own folder, which survives a kill. It accepts every user.
set -e
mkdir -p "$WAVETANK_DATA/db/shop"
PATH="$PATH:/usr/sbin" exec mariadbd --no-defaults --datadir="$WAVETANK_DATA/db" --socket=socket --skip-grant-tables \
  --bind-address=127.0.0.1 --skip-name-resolve --innodb-log-file-size=8M --innodb-use-native-aio=0
