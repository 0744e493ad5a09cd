# A container of a real image, through the docker client.
hosts: 1
images: { test/busybox: real }
files:
  Dockerfile: |
    FROM test/busybox
    RUN mkdir /app && echo built > /app/note && chown nobody /app && rm /bin/yes
    USER nobody
    ENV GREETING=hello
    WORKDIR /app
    VOLUME /app
    STOPSIGNAL SIGUSR1
    HEALTHCHECK --interval=1s CMD test -e /app/ready
    ENTRYPOINT ["sh", "-c"]
    CMD ["trap 'echo stopped; exit 7' USR1; echo $GREETING $(id -un) $PWD; touch ready; while sleep 1; do :; done"]
steps:
  - title: the program is the image's own
    host1: docker run --rm test/busybox sh -c 'wc -c < /proc/self/exe'
    expect: { stdout: '/^\d{7}$/m' }
  - host1: docker build -q -t app .
  - host1: docker run -d --name app --ulimit nofile=64 app
  - host1: docker inspect -f '{{.State.Health.Status}}' app
    expect: { stdout: /^healthy/ }
    within: 5s
  - host1: docker logs app
    expect: { stdout: hello nobody /app }
  - host1: docker exec app sh -c 'ulimit -n; test -e /bin/yes || cat note'
    expect: { stdout: "64\nbuilt" }
  - host1: echo piped | docker exec -i app tr a-z A-Z
    expect: { stdout: PIPED }
  - host1: docker exec -t app tty
    expect: { stdout: /dev/pts/ }
  - host1: docker top app
    expect: { stdout: sh -c trap }
  - host1: echo copied > in && docker cp in app:/tmp/in && docker exec app cp /tmp/in out && docker cp app:/app/out . && cat out
    expect: { stdout: copied }
  - title: a simulated container shares the volume
    host1: docker run --rm --volumes-from app busybox cat /app/out
    expect: { stdout: copied }
  - host1: docker stop app && docker logs --tail 1 app && docker inspect -f '{{.State.ExitCode}}' app
    expect: { stdout: "stopped\n7" }
  - host1: mkdir /host && echo bound > /host/f && docker run --rm -v /host:/m:ro test/busybox sh -c 'cat /m/f; touch /m/g'
    expect: { exit: 1, stdout: bound, stderr: Read-only file system }
  - host1: docker run --rm --cap-drop CHOWN test/busybox chown nobody /tmp
    expect: { exit: 1, stderr: Operation not permitted }
  - host1: docker run -d --name tick test/busybox sh -c 'while sleep 1; do echo tick; done'
  - host1: sleep 2.5; docker pause tick; sleep 10; docker logs tick | wc -l; docker unpause tick; docker kill tick; docker wait tick
    expect: { stdout: "2\ntick\ntick\n137" }
  - host1: docker run -d --name again --restart on-failure:2 test/busybox false
  - host1: docker inspect -f '{{.RestartCount}} {{.State.Status}}' again
    expect: { stdout: 2 exited }
    within: 10s
  - host1: docker run --rm test/busybox nothing
    expect: { exit: 127, stderr: executable file not found }
