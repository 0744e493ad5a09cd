#!/usr/bin/env bash
# Three real NATS servers, each on a simulated host of its own: behind a partition they elect a new leader.
set -euo pipefail
netreel=${NETREEL:-netreel}
server=${NATS_SERVER:-nats-server}
data=$(mktemp -d)

# Who leads JetStream's cluster, as server $1 has it. Its monitoring port is published on this machine.
leader() { curl -s --max-time 2 "http://localhost:1822$1/jsz" | sed -n 's/.*"leader": "\([^"]*\)".*/\1/p'; }

# Asks server $1 until it names a leader other than $2.
until_leader() {
  for _ in $(seq 60); do
    local now; now=$(leader "$1" || true)
    if [ -n "$now" ] && [ "$now" != "$2" ]; then echo "$now"; return; fi
    sleep 1
  done
  echo "server $1 found no leader" >&2; return 1
}

$netreel up --hosts 3 --swarm --detach
trap '$netreel down; rm -rf "$data"' EXIT
$netreel docker host1 network create -d overlay --attachable cluster
for n in 1 2 3; do
  $netreel attach cluster --host "host$n" --name "nats$n" -p "1822$n:8222" -- "$server" -n "nats$n" -js -sd "$data/$n" \
    -m 8222 --cluster_name lab --cluster nats://0.0.0.0:6222 \
    --routes nats://nats1:6222,nats://nats2:6222,nats://nats3:6222 > "$data/nats$n.log" 2>&1 &
  # Each finds those before it by their names.
  until $netreel docker host1 ps -q > /dev/null && curl -s --max-time 2 "http://localhost:1822$n/varz" > /dev/null; do sleep 1; done
done

first=$(until_leader 1 '')
n=${first#nats}
echo "$first leads; its host is cut off"
others=$(printf '%s\n' host1 host2 host3 | grep -v "host$n" | paste -sd,)
$netreel fault add --partition "host$n|$others"
second=$(until_leader $((n % 3 + 1)) "$first")
echo "$second leads now"
$netreel fault clear
sleep 5
echo "$(leader "$n") leads for all"
