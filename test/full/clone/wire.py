# Joins the network namespaces of two processes by TUN devices named wire, since not every kernel has netem.
# Each line of its input sets the one-way delay in milliseconds, and the share of the first one's packets that is lost.

import collections, fcntl, os, random, select, struct, subprocess, sys, time

TUNSETIFF, TUN_WITHOUT_HEADER = 0x400454CA, 0x1001


def device(pid):
    descriptor = os.open('/dev/net/tun', os.O_RDWR)
    fcntl.ioctl(descriptor, TUNSETIFF, struct.pack('16sH', b'wire', TUN_WITHOUT_HEADER))
    subprocess.run(['ip', 'link', 'set', 'wire', 'netns', pid], check=True)
    return descriptor


first, second = device(sys.argv[1]), device(sys.argv[2])
print('ready', flush=True)
delay_ms, loss, queue, chance = 0, 0, collections.deque(), random.Random(1)
while True:
    wait = max(0, queue[0][0] - time.monotonic()) if queue else None
    for source in select.select([0, first, second], [], [], wait)[0]:
        data = os.read(source, 65536)
        if source == 0 and not data:
            sys.exit()
        if source == 0:
            delay_ms, loss = map(float, data.split()[-2:])
        elif loss < 1 and (source == second or chance.random() >= loss):
            queue.append((time.monotonic() + delay_ms / 1000, first + second - source, data))
    while queue and queue[0][0] <= time.monotonic():
        _, target, data = queue.popleft()
        try:
            os.write(target, data)
        except OSError:  # The device is down.
            pass
