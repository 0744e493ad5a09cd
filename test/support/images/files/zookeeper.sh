#!/bin/sh
# `zookeeper server` reads ZOO_MY_ID and ZOO_SERVERS as the official image does; `zookeeper client …` is the shell.
set -e
export CLASSPATH=/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar
if [ "$1" = client ]; then
  shift
  exec java $JVMFLAGS org.apache.zookeeper.ZooKeeperMain "$@"
fi
printf '%s\n' dataDir=/data tickTime=2000 initLimit=5 syncLimit=2 admin.enableServer=false \
  '4lw.commands.whitelist=*' ${ZOO_SERVERS:-clientPort=2181} $ZOO_CFG_EXTRA >/conf/zoo.cfg
echo "${ZOO_MY_ID:-1}" >/data/myid
exec java $JVMFLAGS org.apache.zookeeper.server.quorum.QuorumPeerMain /conf/zoo.cfg
