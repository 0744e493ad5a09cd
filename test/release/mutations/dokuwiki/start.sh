# Everybody may read, and the user ann may write. Sessions outlast the container.
set -e
cd /var/lib/dokuwiki
if [ ! -f acl/users.auth.php ]; then
  printf '*\t@ALL\t1\n*\t@user\t8\n' > acl/acl.auth.php
  echo "ann:$(printf sesame-4711 | md5sum | cut -c 1-32):Ann:ann@example.com:user" > acl/users.auth.php
fi
exec php8.2 -d session.save_path=/var/lib/dokuwiki/data/tmp -S 0.0.0.0:80 -t /usr/share/dokuwiki
