import time
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor

started = time.monotonic()


def ask(number):
    return urllib.request.urlopen(f'http://web:8000/{number}', data=f'tea {number}'.encode()).read().decode()


with ThreadPoolExecutor(3) as pool:
    for answer in pool.map(ask, range(3)):
        print(answer)
print('all at once:', 1 <= time.monotonic() - started < 1.1)
for url in 'http://web:8001', 'http://nobody':
    try:
        urllib.request.urlopen(url)
    except urllib.error.URLError as error:
        print(type(error.reason).__name__)
