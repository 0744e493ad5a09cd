// The script that makes attempts on a host. It takes requests as a HostSession sends them.

import { shellWord } from '@netreel/text';
import { STATE_FORMAT, STATE_HEADING } from '../host/script.js';

export const LOOKUP_SECONDS = 8;
export const HANDSHAKE_SECONDS = 5;
export const REQUEST_SECONDS = 8;
/** Many packets of full size. */
export const BODY_BYTES_MAX = 65_536;
export const USER_AGENT = 'netreel-probe';
/** A table that is cut off here does not show what is absent. */
export const FLOWS_MAX = 50_000;

/** Runs in the sender's namespace. It prints only fixed words, numbers and addresses, each line after its id. */
const CLIENT = String.raw`id=$1 name=$2 address=$3 port=$4 url=$5 sources=$6 other=
say() { echo " $id $*"; }
needs() { command -v "$1" >/dev/null || { say lacks "$1"; return 1; }; }
needs timeout || exit
if [ -z "$address" ]; then
  set --; [ -z "$sources" ] || set -- -s "$sources"
  found=$(timeout ${LOOKUP_SECONDS} getent "$@" ahosts -- "$name")
  case $? in
    0) ;;
    2) say unknown-name; exit ;;
    124) say no-name-server; exit ;;
    *) say lacks "glibc's getent"; exit ;;
  esac
  set -f -- $(echo "$found" | awk '$2 == "STREAM" { print $1 }')
  address=$1; all=$*; say addresses $all
  other=$(printf '%s\n' "$@" | case $1 in *:*) grep -v : ;; *) grep : ;; esac | head -n 1)
fi
get() {
  fields='%{http_code} %{size_download} %{local_port} %{ssl_verify_result} %{content_type}'
  case $address in *:*) address="[$address]" ;; esac
  curl -q -svgk --noproxy '*' --proto =http,https --http1.1 -A ${USER_AGENT} --connect-to "::$address:$port" \
    --connect-timeout ${HANDSHAKE_SECONDS} -m ${REQUEST_SECONDS} -o /dev/fd/3 \
    -w "\nresult $fields\nredirect %{redirect_url}\n" --url "$url"
  echo "exit $?"
}
handshake() {
  timeout ${HANDSHAKE_SECONDS} bash -c 'exec 3<>"/dev/tcp/$0/$1" || exit
    echo Connected to; read -r -t 1 -N 1 -u 3 _; echo "read $?"' "$address" "$port"
  echo "exit $?"
}
if [ -n "$url" ] && needs curl; then try=get; elif needs bash; then try=handshake; else exit; fi
words='^(result( [0-9-]+)+( text/event-stream)?|(exit|read) [0-9]+|redirect (https|self))|Connected to|ALPN'
words="$words|Connection refused|No route to host|is unreachable|not permitted|Permission denied"
attempt() {
  { $try 3>&1 >&4 2>&4 | head -c ${BODY_BYTES_MAX} >/dev/null; } 4>&1 | grep -v '^[<>]' |
    while read -r line; do [ "$line" != "redirect $url" ] || echo 'redirect self'; printf '%s\n' "$line"; done |
    grep -oE "$words"
}
said=$(attempt)
# Programs go on to the other family of addresses if the handshake fails.
if [ -n "$other" ] && ! echo "$said" | grep -qE 'Connected to|ALPN|^result [1-9]'; then
  address=$other; second=$(attempt)
  case $address in *:*) echo "$second" | grep -qE 'Connected to|ALPN|^result [1-9]' || second= ;; esac
  [ -z "$second" ] || { said=$second; say addresses $address $all; }
fi
echo "$said" | while read -r line; do say "$line"; done`;

/** The host's nsswitch.conf may name systemd-resolved, which would answer from outside the namespace. */
const IN_CONTAINER = String.raw`pid=$1 client=$4 user=
mount -n --bind "$2" /etc/resolv.conf && mount -n --bind "$3" /etc/hosts || exit
shift 4
ids=$(awk '/^Uid:/ { uid = $3 } /^Gid:/ && uid { print "--reuid", uid, "--regid", $3 }' "/proc/$pid/status")
if [ -n "$ids" ]; then
  if setpriv $ids --clear-groups true; then user="setpriv $ids --clear-groups"; else echo " $1 lacks setpriv"; fi
fi
$user sh -c "$client" sh "$@" 'hosts:files dns'; :`;

export const PROBE_SCRIPT = String.raw`export LC_ALL=C PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin"; cd /
client=${shellWord(CLIENT)}
in_container=${shellWord(IN_CONTAINER)}
from_host() { sh -c "$client" sh "$@"; }
from_container() {
  pid=$1 resolver=$2 hosts=$3; shift 3
  [ "$(id -u)" = 0 ] || { echo " $1 lacks root"; return; }
  for tool in nsenter unshare mount; do command -v $tool >/dev/null || { echo " $1 lacks $tool"; return; }; done
  nsenter -t "$pid" -n unshare -m --propagation private sh -c "$in_container" sh \
    "$pid" "$resolver" "$hosts" "$client" "$@" || echo " $1 lacks access to the container's namespace"
}
# Prints each overlay, and the packets that its tunnel has received and sent.
tunnels() {
  echo 'tunnels: read'
  for file in /run/docker/netns/[0-9]*-*; do
    nsenter --net="$file" cat /proc/net/dev | tr : ' ' | awk -v id="$file" '$1 ~ /^vx/ { print "", id, $3, $11 }'
  done
}
flows() {
  echo 'flows: read'
  { cat /proc/net/nf_conntrack || conntrack -L; } | awk 'NR > ${FLOWS_MAX} { exit }
    match($0, /src=[^ ]+ dst=[^ ]+ sport=[0-9]+ dport=[0-9]+/) {
      print "", (/udp / ? "udp" : "tcp"), substr($0, RSTART, RLENGTH), (/UNREPLIED/ ? "unreplied" : "") }'
}
# Prints both ends of each socket of these processes' namespaces that resends 512 bytes or more.
resending() {
  echo 'resending: read'
  for pid in self "$@"; do cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6"; done |
    awk '$6 ~ /^01:/ && $7 !~ /^0*[01]$/ && $5 !~ /^00000[01]/ { print "", $2, $3 }'
}
printf '%s\n' '${STATE_HEADING} ${STATE_FORMAT}' end
while read -r request; do
  case $request in
    begin) echo ${STATE_HEADING} ${STATE_FORMAT} ;;
    end) echo end ;;
    *) eval "$request" </dev/null 2>/dev/null ;;
  esac
done`;
