#!/bin/sh
# Creates the system tables, with a root without a password for all hosts, unless the data folder has them.
set -e
case $1 in -*) set -- mariadbd "$@" ;; esac
if [ "$1" = mariadbd ]; then
  [ "$(id -u)" = 0 ] && exec gosu mysql "$0" "$@"
  if [ ! -d /var/lib/mysql/mysql ]; then
    echo "FLUSH PRIVILEGES; CREATE USER root@'%'; GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;" |
      tr ';' '\n' | sed '/^$/d; s/$/;/' >/tmp/root.sql
    mariadb-install-db --datadir=/var/lib/mysql --auth-root-authentication-method=normal --skip-test-db \
      --skip-name-resolve --extra-file=/tmp/root.sql
  fi
fi
exec "$@"
