#!/bin/sh
# Starts PostgreSQL in the service's own folder, which survives a kill.
set -e
for folder in /usr/lib/postgresql/*/bin; do PATH="$folder:$PATH"; done
[ -d "$WAVETANK_DATA/db" ] || initdb --username shop --auth trust "$WAVETANK_DATA/db"
exec postgres -D "$WAVETANK_DATA/db" -k "$WAVETANK_DATA"
