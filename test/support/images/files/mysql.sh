#!/bin/sh
# Creates the system tables, with a root without a password for all hosts, unless the data folder has them.
set -e
if [ "$1" = mysqld ] && [ ! -d /var/lib/mysql/mysql ]; then
  printf '%s\n' "CREATE USER root@'%';" "GRANT ALL ON *.* TO root@'%';" >/tmp/root.sql
  mysqld --initialize-insecure --init-file=/tmp/root.sql
fi
exec "$@"
