"""Reads cases as JSON from standard input, and prints the results of each as one line. With an argument it is the child
of a case, and runs the steps in that."""
import errno
import os
import signal
import sys
import time

# By name, what the present case has opened.
named = {}
caught = []

MODES = {'r': os.O_RDONLY, 'r+': os.O_RDWR, 'w': os.O_WRONLY | os.O_CREAT | os.O_TRUNC,
         'w+': os.O_RDWR | os.O_CREAT | os.O_TRUNC, 'wx': os.O_WRONLY | os.O_CREAT | os.O_EXCL,
         'a': os.O_WRONLY | os.O_CREAT | os.O_APPEND, 'a+': os.O_RDWR | os.O_CREAT | os.O_APPEND}


def put(path, text):
    with open(path, 'w') as file:
        file.write(text)


def get(path):
    with open(path) as file:
        return file.read()


FILES = {
    'open': lambda name, path, mode: named.update({name: os.open(path, MODES[mode], 0o666)}),
    'close': lambda name: os.close(named[name]),
    'write': lambda name, text, at=None: (os.write(named[name], text.encode()) if at is None
                                          else os.pwrite(named[name], text.encode(), int(at))),
    'read': lambda name, size, at=None: (os.read(named[name], int(size)) if at is None
                                         else os.pread(named[name], int(size), int(at))).decode(),
    'truncate': lambda name, size: os.ftruncate(named[name], int(size)),
    'fsync': lambda name: os.fsync(named[name]),
    'fsize': lambda name: os.fstat(named[name]).st_size,
    'size': lambda path: os.stat(path).st_size,
    'links': lambda name: os.fstat(named[name]).st_nlink,
    'is-at': lambda name, path: str(os.path.samestat(os.fstat(named[name]), os.stat(path))).lower(),
    'utime': lambda path, accessed, modified: os.utime(path, (float(accessed), float(modified))),
    'times': lambda path: f'{os.stat(path).st_atime_ns // 10**6} {os.stat(path).st_mtime_ns // 10**6}',
    'put': put,
    'get': get,
    'rename': os.rename,
    'unlink': os.unlink,
    'mkdir': os.mkdir,
    'rmdir': os.rmdir,
    'list': lambda path: ' '.join(sorted(os.listdir(path))),
    'symlink': os.symlink,
    'chmod': lambda path, mode: os.chmod(path, int(mode, 8)),
}


def read_until(name, ending=None):
    data = b''
    while ending is None or not data.endswith(ending):
        piece = os.read(named[name].fileno(), 1 if ending else 65536)
        if not piece:
            break
        data += piece
    return data.decode('latin1')


def send(name, data):
    while data:
        data = data[os.write(named[name].fileno(), data):]


STREAMS = {
    'send': lambda name, text: send(name, text.encode()),
    'flood': lambda name, size: send(name, b'\xff' * int(size)),
    'line': lambda name: read_until(name, b'\n').strip(),
    'drain': lambda name: read_until(name).strip(),
    'count': lambda name: len(read_until(name)),
    'end': lambda name: (named[name].shutdown(socket.SHUT_WR) if hasattr(named[name], 'shutdown')
                         else named[name].close()),
    'drop': lambda name: named[name].close(),
}


def socket_for(name, where):
    address = named.get(where + '.address', ('127.0.0.1', 0) if where == 'tcp' else where)
    named[name] = socket.socket(socket.AF_UNIX if isinstance(address, str) else socket.AF_INET)
    return named[name], address


def listen(name, where):
    server, address = socket_for(name, where)
    server.bind(address)
    server.listen()
    named[name + '.address'] = server.getsockname()


def connect(name, to):
    client, address = socket_for(name, to)
    client.connect(address)


def udp(name):
    named[name] = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    named[name].bind(('127.0.0.1', 0))


SOCKETS = {
    'listen': listen,
    'connect': connect,
    'accept': lambda name, server: named.update({name: named[server].accept()[0]}),
    'udp': udp,
    'post': lambda name, to, text: named[name].sendto(text.encode(), named[to].getsockname()),
    'fetch': lambda name: named[name].recv(65536).decode(),
}


def start(name, argv, options):
    """Options: N=pipe or N=NAME for descriptor N, cwd=PATH, env=VALUE for the variable VALUE, and session."""
    given = dict(option.partition('=')[::2] for option in options)
    stdin, stdout, stderr = [named.get(given.get(number), subprocess.PIPE if number in given else subprocess.DEVNULL)
                             for number in '012']
    env = {'PATH': os.environ['PATH'], **({'VALUE': given['env']} if 'env' in given else {})}
    # A further descriptor keeps its number here.
    extra = [named[given['3']]] if '3' in given else []
    child = subprocess.Popen(argv + [str(number) for number in extra], stdin=stdin, stdout=stdout, stderr=stderr,
                             pass_fds=extra, env=env, cwd=given.get('cwd'), start_new_session='session' in given)
    named.update({name: child, name + '.0': child.stdin, name + '.1': child.stdout, name + '.2': child.stderr})


def wait(name):
    code = named[name].wait()
    return code if code >= 0 else signal.Signals(-code).name


def next_caught():
    while not caught:
        time.sleep(0.005)
    return caught.pop(0)


PROCESSES = {
    'spawn': lambda name, script, *options: start(name, ['sh', '-c', script], options),
    'run': lambda name, program, *options: start(name, [program], options),
    'self': lambda name, steps, *options: start(name, [sys.executable, '-S', __file__, steps], options),
    'wait': wait,
    'kill': lambda name, which: os.kill(named[name].pid, signal.Signals[which]),
    'killgroup': lambda name, which: os.killpg(named[name].pid, signal.Signals[which]),
    'is-pid': lambda name, stream: str(int(read_until(stream, b'\n')) == named[name].pid).lower(),
    'catch': lambda which: signal.signal(signal.Signals[which], lambda *_: caught.append(which)),
    'uncatch': lambda which: signal.signal(signal.Signals[which], signal.SIG_DFL),
    'raise': lambda which: os.kill(os.getpid(), signal.Signals[which]),
    'caught': next_caught,
    'sleep': lambda ms: time.sleep(int(ms) / 1000),
    'exit': lambda status: os._exit(int(status)),
}

OPERATIONS = {**FILES, **STREAMS, **SOCKETS, **PROCESSES}


def run_case(steps):
    results = []
    for operation, *given in steps:
        try:
            results.append({'value': str(OPERATIONS[operation](*given))})
        except Exception as error:
            results.append({'error': errno.errorcode.get(getattr(error, 'errno', None), repr(error))})
    return results


if len(sys.argv) > 1:
    named.update({'0': 0, '1': 1, '2': 2, '3': int(sys.argv[2]) if len(sys.argv) > 2 else 3})
    run_case([step.split(' ') for step in sys.argv[1].split('; ')])
else:
    # Children need none of these, and each import is compiled anew in a container.
    import json
    import socket
    import subprocess
    import tempfile

    with tempfile.TemporaryDirectory(prefix='contract-') as root:
        for case in json.load(sys.stdin):
            os.chdir(tempfile.mkdtemp(dir=root))
            print(json.dumps(run_case(case)), flush=True)
            named.clear()
