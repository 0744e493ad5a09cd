import os
import pathlib
import random
import subprocess
import sys
import tempfile

print(sys.argv[1:], os.environ['COLOUR'], os.getpid(), sys.platform, input(), sys.stdin.read().split())
with tempfile.TemporaryDirectory() as folder:
    file = pathlib.Path(folder, 'a')
    file.write_text('one\ntwo\n')
    with open(file, 'r+') as opened:
        os.unlink(file)
        opened.seek(4)
        print(opened.read().strip(), os.listdir(folder))
print(subprocess.check_output('tr a-z A-Z', shell=True, input='tea', text=True), os.system('exit 3') >> 8)
try:
    os.fork()
except OSError as error:
    print(error.strerror)
print('drawn', random.random(), os.urandom(4).hex(), file=sys.stderr)
{}['missing']
