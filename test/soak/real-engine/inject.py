"""Applies one fault from a short-lived container, and prints when it began and ended.

    inject.py FAULT AT SECONDS PID
"""
import contextlib
import os
import signal
import subprocess
import sys
import time

fault, at, lasting, pid = sys.argv[1], float(sys.argv[2]), float(sys.argv[3]), int(sys.argv[4])


@contextlib.contextmanager
def isolated():
    def change(action):
        rules = f'*filter\n{action} INPUT ! -i lo -j DROP\n{action} OUTPUT ! -o lo -j DROP\nCOMMIT\n'
        subprocess.run(['iptables-restore', '--noflush'], input=rules, text=True, check=True)
    change('-I')
    try:
        yield
    finally:
        change('-D')


time.sleep(max(0, at - time.time()))
began = time.time()
if fault == 'kill':
    os.kill(pid, signal.SIGKILL)
else:
    with isolated():
        time.sleep(lasting)
print(began, time.time())
