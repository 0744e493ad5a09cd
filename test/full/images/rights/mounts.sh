for folder in /plain /typed /dev/shm /allowed; do
  cp /bin/true /lib/x86_64-linux-gnu/libm.so.6 $folder; env $folder/true; echo $folder $?
  test -x $folder/true; echo $?
  LD_PRELOAD=$folder/libm.so.6 /bin/true
done
head -c 8 /host/proc/meminfo; head -c 2 /host/sys/devices/system/cpu/online; head -c 4 /etc/localtime; echo
id -un 33; ls /dev/mqueue; readlink /proc/self/ns/net | tr -d 0-9; test -e /proc/1/ns/pid; echo $?
