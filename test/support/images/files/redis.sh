#!/bin/sh
# Options alone are those of the server, which never runs as root and accepts clients of other hosts.
case $1 in -* | *.conf) set -- redis-server "$@" ;; esac
if [ "$1" = redis-server ] && [ "$(id -u)" = 0 ]; then
  chown -R redis . && exec gosu redis "$@" --protected-mode no
fi
exec "$@"
