mkdir /cache; gosu 33 touch /cache/a
setfacl -m u:33:rwX,g:44:rx /cache; gosu 33:33 touch /cache/a; gosu 34:44 touch /cache/b
ls -ld /cache | cut -c1-11
chmod g-w /cache; gosu 33 touch /cache/c; getfacl -cnp /cache
gosu 33 setfacl -m u:34:r /cache
setfacl -dm u:33:rwX /cache; umask 077; mkdir /cache/inner; touch /cache/inner/file
getfacl -cnp /cache/inner /cache/inner/file; gosu 33 sh -c 'echo a >/cache/inner/file'
cp -a /cache/inner/file /copy; getfacl -cnp /copy
setfacl -m u:35:- /copy; gosu 35 cat /copy
setfacl -b /cache /copy; ls -ld /cache /copy | cut -c1-11
