# gunicorn serves a client on another host, replaces a worker that was killed, and stops cleanly.
hosts: 2
swarm: true
images: real
files:
  app/app.py: |
    import os
    def app(environment, respond):
        respond('200 OK', [])
        if environment['PATH_INFO'] == '/die':
            os.kill(os.getpid(), 9)
        return [b'%d\n' % len(environment['wsgi.input'].read())]
  app/client.py: |
    from concurrent.futures import ThreadPoolExecutor
    from urllib.request import urlopen
    ask = lambda size: int(urlopen('http://app:8000/', b'x' * size).read())
    print(sum(ThreadPoolExecutor(4).map(ask, range(0, 200_000, 10_000))))
steps:
  - host1: docker network create -d overlay --attachable net
  - fault: { loss: 5%, plane: data }
  - host1: cd /app && docker run -d --name app --network net -p 8000:8000 -v $PWD:/app -w /app test/python
      gunicorn --bind [::]:8000 --workers 2 --threads 2 app:app
  - host2: wget -qO- http://192.168.65.11:8000/
    within: 30s
  - host2: wget -qO- http://192.168.65.11:8000/die
    expect: { exit: 1 }
  - host2: cd /app && docker run --rm --network net -v $PWD:/app test/python python3 /app/client.py
    expect: { stdout: "1900000" }
  - host1: docker logs app 2>&1 | grep -c 'Booting worker'
    expect: { stdout: "3" }
  - host1: docker stop app && docker wait app
    expect: { stdout: "/^0$/m" }
