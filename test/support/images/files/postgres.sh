#!/bin/sh
# Creates a cluster that trusts everybody, also for replication, unless the data folder has one.
set -e
case $1 in -*) set -- postgres "$@" ;; esac
if [ "$1" = postgres ]; then
  if [ "$(id -u)" = 0 ]; then
    mkdir -p "$PGDATA"
    chown postgres "$PGDATA"
    exec gosu postgres "$0" "$@"
  fi
  chmod 700 "$PGDATA"
  if [ ! -s "$PGDATA/PG_VERSION" ]; then
    initdb --auth=trust
    printf 'host all all all trust\nhost replication all all trust\n' >>"$PGDATA/pg_hba.conf"
  fi
fi
exec "$@"
