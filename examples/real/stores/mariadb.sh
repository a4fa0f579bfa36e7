#!/bin/sh
# Starts MariaDB with the database `shop` in the service's own folder, which survives a kill. It accepts every user.
set -e
PATH="$PATH:/usr/sbin"
set -- --no-defaults --datadir="$WAVETANK_DATA" --skip-grant-tables --innodb-log-file-size=8M --innodb-use-native-aio=0
# New InnoDB files survive a kill only after one clean shutdown.
[ -d "$WAVETANK_DATA/shop" ] || echo 'CREATE DATABASE shop;' | mariadbd "$@" --bootstrap
exec mariadbd "$@" --socket=socket --bind-address=127.0.0.1 --skip-name-resolve
