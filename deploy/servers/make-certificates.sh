#!/bin/sh
# Makes a certificate authority (once) and one certificate for the Redis and NATS servers, valid for two years.
# Run it again to renew the certificate or to change its names.
set -eu
[ $# -ge 2 ] || { echo "usage: $0 FOLDER NAME_OR_ADDRESS..." >&2; exit 2; }
folder=$1
shift
names=
for name; do
  case $name in
    '' | *[!A-Za-z0-9.:*_-]*) echo "$0: not a host name or an address: $name" >&2; exit 2 ;;
    *:*) names="$names,IP:$name" ;;
    *[!0-9.]*) names="$names,DNS:$name" ;;
    *) names="$names,IP:$name" ;;
  esac
done
mkdir -p -- "$folder"
umask 077
cd -- "$folder"
trap 'rm -f server.csr server.ext server.new' EXIT
for key in ca.key server.key; do
  [ -f $key ] || openssl ecparam -name prime256v1 -genkey -noout -out $key
done
[ -f ca.pem ] || openssl req -x509 -new -key ca.key -sha256 -days 3650 -subj '/CN=Netreel cluster CA' -out ca.pem
openssl req -new -key server.key -subj '/CN=Netreel server' -out server.csr
# Servers are also each other's clients: replicas, Sentinels and NATS routes.
printf 'subjectAltName=%s\nextendedKeyUsage=serverAuth,clientAuth\n' "${names#,}" > server.ext
openssl x509 -req -in server.csr -CA ca.pem -CAkey ca.key -CAcreateserial -sha256 -days 730 -extfile server.ext \
  -out server.new
mv server.new server.pem
chmod 644 ca.pem server.pem
