// The script that reads a host. Each part of its output is a heading with an outcome, and indented lines.

export const STATE_HEADING = 'netreel-host-state';
export const STATE_FORMAT = 2;

export const HOST_FUNCTIONS = String.raw`export LC_ALL=C PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin"
sudo='sudo -n'; [ "$(id -u)" != 0 ] || sudo=
# These functions run on the host, and again in the network namespace of each container, where $ns names that.
functions='
has() { command -v "$1" >/dev/null; }
root() { has "$1" || return 127; $sudo "$@" || return 1; }
# The same in place of the subshell of a part, which saves a process.
root_only() { has "$1" || return 127; exec $sudo "$@"; }
part() {
  name=$1$ns; shift
  out=$(exec 2>/dev/null </dev/null; "$@")
  case $? in
    0) echo "$name: read"; set -f; IFS="
"; printf " %s\n" $out; unset IFS; set +f ;;
    127) echo "$name: absent" ;;
    *) echo "$name: failed" ;;
  esac
}
sysctls() {
  cd /proc/sys/net && grep -s . ipv4/ip_forward ipv?/ip_nonlocal_bind ipv4/ip_unprivileged_port_start \
    ipv4/icmp_echo_ignore_all ipv4/conf/*/rp_filter ipv4/conf/*/route_localnet ipv4/conf/*/src_valid_mark \
    ipv4/conf/*/forwarding ipv6/conf/all/forwarding bridge/bridge-nf-call-ip* || [ -r ipv4/ip_forward ]
}
proc_sockets() { cd "/proc/$1/net" && { grep -sE "^ *[0-9]+: [^ ]+ 0+:0000 0[A7] " tcp tcp6 udp udp6 || :; }; }
sockets() { ss -Hlntu || proc_sockets self; }
resolver() {
  [ -f "$1" ] && [ ! -L "$1" ] && { grep -E -m 30 "^(nameserver|search|domain|options|# (ExtS|NO EXT))" "$1" || :; }
}
saved() { if [ -n "$2" ]; then part "$1" root_only "$1-save"; all=$all$out; else echo "$1$ns: absent"; fi; }
tables() {
  part links ip $json $details address
  links=$out; versions=4; all=
  case $out in *inet6*inet6* | *fe80:*) versions="4 6" ;; esac
  for v in $versions; do part routes$v ip $json -$v route show table all; part rules$v ip $json -$v rule; done
  while read -r _ _ flags _; do
    [ "$flags" != 0x6 ] || { part neighbours ip neigh show nud permanent; break; }
  done </proc/net/arp
  part sysctls sysctls
  part nft root_only nft -j -s list ruleset; ruleset=$out
  for tool in ip ip6; do
    # In a container, a tool runs only if the kernel may have tables for it.
    legacy=yes; [ -z "$ns" ] || read -r _ 2>/dev/null <"/proc/net/$tool"_tables_names || legacy=
    case $ruleset in "" | *\"$tool\"*) usual=yes ;; *) usual=$legacy ;; esac
    saved $tool"tables" "$usual"; saved $tool"tables-legacy" "$legacy"
  done
  case $all in *--match-set*) part ipset root ipset save ;; esac
}
# Prints the statistics of a few TCP sockets for each peer. A public peer with the higher port is a visitor.
transfers() {
  has ss && ss -Htin | awk "
    /^[A-Z]/ { row = \$1 FS \$2 FS \$3 FS \$4 FS \$5; own = \$4; peer = port = \$5; next }
    { sub(/.*:/, none, own); sub(/.*:/, none, port); isCaller = port + 0 > own + 0 }
    isCaller && peer !~ /^(.::ffff:)?(10|172.(1[6-9]|2[0-9]|3[01])|192.168)[.]|^.f[cd]/ { next }
    { for (at = 1; at <= NF; at++) if (\$at ~ /^(backoff|bytes_[ar]|last[sr]|unacked|rcv_ooo)/) row = row FS \$at }
    isCaller { sub(/[0-9]+\$/, own, peer) }
    { kind = (row ~ /backoff/) (row ~ /lastrcv:[0-9][0-9][0-9][0-9][0-9]/) }
    count[kind, peer]++ < 5 && count[kind]++ < 50 { print row }"
}
learnt() { part learnt-neighbours ip -4 neigh show nud reachable; }
# A recorder gives a second argument, as it would take every new figure for a change.
container() {
  tables; part sockets sockets; part /etc/resolv.conf resolver "/proc/$1/root/etc/resolv.conf"
  [ -n "$2" ] || { part transfers transfers; learnt; }
}
'
ns= watching=; eval "$functions"
json=-j details=-d; ip -j rule 2>/dev/null | grep -q '^\[' || json= details=

# Prints a file without its comments.
settings() { [ -e "$1" ] || return 127; drop='/^ *#\([^#].*\)*$/d'; sed "$drop" "$1" || root sed "$drop" "$1"; }
# Prints only these settings of dockerd, from its file and its flags.
daemon() {
  keys='ip6?tables|ip|ip-(forward|forward-no-drop|masq)|userland-proxy|ipv6|fixed-cidr(-v6)?|dns(-search|-opts?)?'
  keys="$keys|host-gateway-ips?|allow-direct-routing|bridge-accept-fwmark|firewall-backend"
  flags=$(tr '\0' ' ' <"$(grep -slx dockerd /proc/[0-9]*/comm | sed 's/comm$/cmdline/;q')" | sed 's/ -/\n-/g')
  echo "$flags" | grep -E "^--($keys)([ =]|$)"
  file=$(echo "$flags" | sed -n 's/^--config-file[ =]\([^ ]*\).*/\1/p' | grep . || echo /etc/docker/daemon.json)
  json=$(settings "$file") || [ $? = 127 ] || return 1
  echo "$json" | tr -d ' \t\r\n' | grep -oE "\"($keys)\":(\[[^]]*]|[^,}]*)" || :
}
# The first six letters of a public key tell the peers apart.
wireguard() {
  for field in public-key listen-port fwmark endpoints allowed-ips persistent-keepalive; do
    lines=$(root wg show all $field) || return
    echo "$lines" | sed -E "s/^/$field /; s,([A-Za-z0-9+/]{6})[A-Za-z0-9+/]{37}=,\1,"
  done
}
# Podman's conmon is outside its container. A rootless container may have no cgroup, so a mount gives its id.
members() {
  grep -soHE '(conmon-)?[0-9a-f]{64}' /proc/[0-9]*/cgroup | grep -v conmon
  grep -qsx rootlesskit /proc/[0-9]*/comm || return 0
  grep -soHE '[0-9a-f]{64}/hostname /etc/hostname' /proc/[0-9]*/mountinfo | sed s/mountinfo/cgroup/
}
# Prints each process of a container, the container's id, and 1 if its parent is outside the container.
# That holds for a health check too, which soon ends, so the container's init gets a second line, with 2.
processes() {
  { members; grep -sHE '^(PPid|NSpid:.*[^0-9]1$)' /proc/[0-9]*/status; } | awk -F '[/:\t]+' '
    $4 == "cgroup" && !id[$3] { id[$3] = $5 }
    $5 == "PPid" && id[$3] { top[$3] = (id[$6] != id[$3]); print $3, id[$3], top[$3] }
    $5 == "NSpid" && top[$3] { print $3, id[$3], 2 }'
}
host_sockets() { root ss -Hlntup || sockets; }
# Prints a process and the id of each container, and of the host. An inode in /proc/net tells their namespaces apart.
namespaces() {
  first=$(echo "$$ host"; echo "$1" | sort -k3,3nr -k1,1n | awk '$3 && !seen[$2]++ { print $1, $2 }')
  { echo "$first"; echo "$first" | sed 's, .*,/net/dev,' | (cd /proc && xargs ls -i); } | tr / ' ' | awk '
    NF == 2 { id[$1] = $2 } NF > 2 { print $2, id[$2], $1 }'
}
# Prints the outgoing TCP connections of each namespace: counters, peers, unanswered SYNs and silent neighbours.
# The states are 01 established, 02 SYN sent, 06 time-wait and 0A listening. A flow's timer runs down from 120,
# or from 432000 while it is established. A recorder gets the ages of the flows, for each pair of ends.
# A line of a socket or a flow ends with the highest timer of its kind, which is that of the newest.
traffic() {
  program='
    function row(name) { if (rows++ < 20000 && (getline < (net name)) > 0) return 1; close(net name); return rows = 0 }
    function say(kind, text) { if (!said[id, kind, text]++ && count[id, kind]++ < 50) print id, kind, text }
    function newest(kind, text, timer, key) {
      key = id " " kind " " text
      if (key in timers) { if (timer > timers[key]) timers[key] = timer }
      else if (count[id, kind]++ < 50) { order[++total] = key; timers[key] = timer }
    }
    function sockets(name, port) {
      while (row(name)) {
        port = substr($2, length($2) - 3)
        if ($4 == "0A") listens[id, port] = 1
        else if (!((id, port) in listens) && ($4 ~ /^0[16]$/ || $4 == "02" && $7 ~ /[^0]/))
          newest("socket " $4, $3, $6)
        else if (watching && $4 == "06") say("caller", "06 " substr($3, 1, length($3) - 4) port)
      }
    }
    function flows(key, kind, age, ages, keys, seen) {
      while (row("nf_conntrack")) {
        if ($3 != "tcp" || $7 !~ /^src=(10|172|192|100)[.]/) continue
        kind = $6 == "SYN_SENT" ? "lost" : !/ASSURED/ ? "" : $6 == "TIME_WAIT" ? "done" : $5 > 431880 ? "open" : ""
        age = (kind == "open" ? 432000 : 120) - $5; key = kind " " substr($7, 5) " " substr($8, 5) " " substr($10, 7)
        if (kind == "" || (key, age) in seen || !(key in ages) && keys++ >= 200) continue
        seen[key, age] = 1; ages[key] = ages[key] " " age
      }
      for (key in ages) print id, "ages", key ages[key]
    }
    BEGIN {
      for (at = 1; at + 2 < ARGC; at += 3) {
        net = "/proc/" ARGV[at] "/net/"; id = ARGV[at + 2]
        while (row("snmp")) if (/^Tcp: [0-9]/) { say("counters", $6 " " $8); attempts[id] = $6 }
        if (attempts[id] > 0 || watching) { sockets("tcp"); sockets("tcp6") }
        while (row("arp")) if ($3 == "0x0") say("absent", $1)
        if (watching) flows()
        while (!watching && attempts[id] + count[id, "absent"] > 0 && row("nf_conntrack")) {
          if ($6 == "SYN_SENT" && $5 < 119) newest("flow", $7 " " $8 " " $10, $5 + 0)
          else if ($6 == "SYN_RECV") say("half-open", $7)
        }
      }
      for (at = 1; at <= total; at++) print order[at], timers[order[at]]
    }'
  root awk -v watching=$watching "$program" "$@" || awk -v watching=$watching "$program" "$@"
}
enter() {
  root nsenter -t "$1" -n sh -c "$functions sudo= ns=/$2 json=$json details=$details; container $1 $watching" ||
    part "sockets/$2" proc_sockets "$1"
}
host_settings() {
  part hostname uname -n
  part boot cat /proc/sys/kernel/random/boot_id
  part ssh echo "$SSH_CONNECTION"
  part daemon daemon
  part backend iptables-save -V
  part nft-module sh -c 'ls /sys/module | grep -E "^nf(_tables|t_)"'
  for file in /etc/resolv.conf /run/systemd/resolve/resolv.conf /etc/default/ufw /etc/ufw/ufw.conf /etc/ufw/sysctl.conf
  do
    part $file settings $file
  done
  for file in before before6 user user6 after after6; do part /etc/ufw/$file.rules settings /etc/ufw/$file.rules; done
  part ufw-applications grep -hE '^(\[|ports)' /etc/ufw/applications.d/*
}
host_tables() { tables; case $links in *'"wireguard"'*) part wireguard wireguard ;; esac; }
host_members() {
  part time date +%s
  part sockets host_sockets
  part processes processes
  part namespaces namespaces "$out"
}`;

export const HOST_SCRIPT = String.raw`#!/bin/sh
# Prints this host's network settings, for netreel's option --host-state. It only reads.
# It installs nothing, sends no packet, and prints no key and no command line.
${HOST_FUNCTIONS}
# Reads every fourth namespace, and prints that after its own input. So four work at once, and no lines get mixed.
quarter() {
  parts=$(echo "$others" | awk "NF && NR % 4 == $1" | while read -r pid _ inode; do
    enter "$pid" "$inode" 2>/dev/null </dev/null
  done)
  cat; printf '%s\n' "$parts"
}

echo ${STATE_HEADING} ${STATE_FORMAT}
host_settings; host_tables; learnt; host_members
own=$(echo "$out" | awk '$2 == "host" { print $3 }')
others=$(echo "$out" | awk -v own="$own" '$3 != own && !seen[$3]++')
part traffic traffic $others
quarter 0 </dev/null | quarter 1 | quarter 2 | quarter 3
echo end
`;
