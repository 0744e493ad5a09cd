// The script that stays on a host for a recorder. It answers each line of its input in the format of the host script,
// and passes the kernel's notifications to standard error. It knows only these requests, which all read.

import { HOST_FUNCTIONS, STATE_FORMAT, STATE_HEADING } from './script.js';

/** `ip monitor` writes this to its standard error when its socket has overflowed, and goes on. */
export const LOST_NOTIFICATIONS = 'netlink receive error';

/** The request `connections` lists at most so many of each namespace. */
export const CONNECTIONS_MAX = 200;

export const WATCH_SCRIPT = String.raw`# netreel record
${HOST_FUNCTIONS}
watching=1 monitors=
relay() {
  while read -r line; do
    case $line in
      *"${LOST_NOTIFICATIONS}"* | *"[NEIGH]"*PERMANENT* | *"[NEIGH]Deleted"*) echo "changed $1 $line" ;;
      *"[NEIGH]"*) ;;
      "["* | "#"*) echo "changed $1 $line" ;;
    esac
  done
  echo "ended $1"
}
monitor() {
  tag=$1; shift
  monitors="$monitors $tag:$(
    exec 3>&1 >&2 </dev/null
    { "$@" 2>&1 3>&- & echo $! >&3; } | { exec 3>&-; relay "$tag"; } &
  )"
}
# Ends the monitors whose tags match. Another process may have got the id of one that has ended.
stop() {
  kept=
  for each in $monitors; do
    pid=$(echo "$each" | cut -d: -f2)
    case $each in $1:*) grep -qs monitor "/proc/$pid/cmdline" && kill "$pid" ;; *) kept="$kept $each" ;; esac
  done
  monitors=$kept
}
follow() {
  stop "$1"; [ -z "$sudo" ] && scope=all-nsid || scope=
  case $1 in
    ip) monitor ip ip -o monitor label link address route rule netconf neigh $scope ;;
    nft) monitor nft nft monitor ;;
    *) monitor "$1" nsenter -t "$1" -n nft monitor ;;
  esac
}
# Prints how many sockets of each kind the namespace of each process has. That costs far less than listing them.
# A plus after a process also asks for its established connections.
counts() {
  exec awk 'function count(file) {
      while ((getline < file) > 0) {
        if (/^(TC|UD)P6?:/) text = text " " $1 $3
        else if (/^Tcp: [0-9]/) text = text " established:" $10
        else if (NF == 1) text = text $1
      }
      close(file)
    }
    BEGIN {
      count("/proc/sys/net/bridge/bridge-nf-call-iptables"); count("/proc/sys/net/ipv4/ip_forward")
      print "counts: read\n sysctls", text
      for (at = 1; at < ARGC; at++) {
        pid = ARGV[at]; busy = sub(/[+]/, "", pid); text = " " pid; net = "/proc/" pid "/net/"
        count(net "sockstat"); count(net "sockstat6"); if (busy) count(net "snmp")
        print text
      }
    }' "$@"
}
# Takes paths such as 1/net/tcp. Such a file has its listeners first.
listening() {
  awk 'BEGIN {
    for (at = 1; at < ARGC; at++) {
      file = "/proc/" (text = ARGV[at]); getline < file
      while ((getline < file) > 0) if ($3 ~ /^0+:0000$/) text = text " " $2; else if (file ~ /tcp/) break
      close(file); print text
    }
  }' "$@"
}
counters() { cd /proc && { grep -sH '^Tcp: [0-9]' "$@" || :; }; }
stamps() { cd /proc && { stat -Lc '%n %y' "$@" || :; }; }
# A checksum of tables that have no monitor, without their counters and timers.
checksum() {
  for table; do
    case $table in
      ip) ip address; ip route show table all; ip rule ;;
      nft) root nft -s list ruleset ;;
      iptables | ip6tables | iptables-legacy | ip6tables-legacy) root "$table-save" ;;
      ipset) root ipset save ;;
      wireguard) root wg show all allowed-ips; root wg show all endpoints ;;
    esac
  done | sed -E '/^#|_lft/d; s/\[[0-9:]+]$|(expires|timeout|packets|bytes) [0-9a-z]+//g' | cksum
}
# Takes namespaces, as in host,PID,PID, and addresses. Prints the figures of the TCP connections with those addresses.
connections() {
  has ss || return 127
  spaces=$1 filter="dst [$2]"; shift 2
  for address; do filter="$filter or dst [$address]"; done
  set -f; list="ss -Htin state established state syn-sent"; IFS=,; set -- $spaces; unset IFS
  for space; do
    if [ "$space" = host ]; then $list "$filter"; else [ -z "$sudo" ] && nsenter -t "$space" -n $list "$filter"; fi &&
      echo "listed $space" || echo failed
  done | awk '
    /^(listed|failed)/ { print; count = 0; next }
    /^[A-Z]/ { row = $1 " " $4 " " $5; next }
    count++ < ${CONNECTIONS_MAX} {
      for (at = 1; at <= NF; at++)
        if ($at ~ /^(rtt|minrtt|backoff|bytes_acked|delivered|unacked|retrans|dsack_dups):/) row = row " " $at
      print row
    }'
}
engines() { [ -r /proc/1/comm ] && { grep -sl '^[0-9]* (dockerd) [^Z]' /proc/[0-9]*/stat || :; }; }

trap 'stop "*"' EXIT; trap exit HUP INT TERM PIPE
echo ${STATE_HEADING} ${STATE_FORMAT}; echo end
while read -r request words; do
  case $request in
    begin) echo ${STATE_HEADING} ${STATE_FORMAT} ;;
    end) echo end ;;
    host_settings | host_tables | host_members | follow | stop) $request $words </dev/null ;;
    listening | counters | stamps | traffic | connections | engines) part $request $request $words ;;
    counts) (counts $words) ;;
    checksum | slow-checksum) part $request checksum $words ;;
    enter) enter $words 2>/dev/null </dev/null ;;
  esac
done
`;
