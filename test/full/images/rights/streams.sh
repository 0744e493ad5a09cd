gosu 33 sh -c 'echo refused >/dev/stdout'
gosu 33 sh -c 'echo own pipe | cat /dev/stdin'
echo refused | gosu 33 cat /dev/stdin
chown 33 /dev/stdout; gosu 33 sh -c 'echo given >/dev/stdout'
chmod o+w /dev/stdout; gosu 34:34 sh -c 'echo opened >/dev/stdout'
