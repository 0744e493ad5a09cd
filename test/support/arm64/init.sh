#!/bin/busybox sh
# The first process of the virtual machine. It runs /job/run.sh, and sends /job/out to the console as text.

/bin/busybox mkdir -p /applets /proc /sys /dev /tmp /job/out
/bin/busybox --install -s /applets
export PATH=/netreel:/bin:/applets HOME=/tmp NO_COLOR=1 NETREEL_HOME=/tmp/home NETREEL_IMAGE_STORE=/job/store
export NETREEL_REGISTRIES=none NETREEL_FROM_ENGINE=none
ln -s busybox /bin/sh
chmod 755 / /job
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t devtmpfs dev /dev
mkdir /dev/pts /dev/shm
mount -t devpts devpts /dev/pts
ln -s /proc/self/fd /dev/fd
ip link set lo up

cd /job
sh run.sh </dev/null 2>&1 | cat
dmesg -n 1
echo
tar -czf - out | base64 | sed 's/^/@out /'
# stty waits until the console has sent everything.
stty sane
poweroff -f
