# Lines as people know them from a shell: pipes, substitutions, loops, redirections, here-documents, and docker in all of
# them. What was saved is text, whatever stands in it.
name: shell lines
seed: 11
hosts: 3
vars: { options: "-d --network ov", greeting: "it's 5 o'clock; \"tea\" costs $2" }
files:
  page/Dockerfile: |
    FROM busybox
    COPY greeting /greeting
  page/greeting: good morning
  names.sh: |
    #!/bin/sh
    # One name a line.
    docker ps --format '{{.Names}}' | sort
steps:
  - host1: docker network create -d overlay --attachable ov
  - together:
      - host1: for name in one two six; do docker run ${options} --name $name busybox sleep 1000; done
      - host2: docker run ${options} --name talker busybox sh -c 'while true; do date; sleep 1; done' && ./names.sh
        expect: { stdout: "/^talker$/m" }
  - host1: ./names.sh | tr '\n' ' '
    expect: { stdout: "one six two " }
  - host1: docker ps -q
    save: ids
    title: Several ids are several words
  - host1: docker inspect -f '{{.State.Status}}' ${ids} | sort | uniq -c
    expect: { stdout: 3 running }
  - host1: docker exec one ping -c 1 $(docker inspect -f '{{.NetworkSettings.Networks.ov.IPAddress}}' two) | grep -c 'bytes from'
  - host2: docker logs -f talker | head -n 3 | wc -l
    title: Who follows a log ends with whoever reads it
    expect: { stdout: "3" }
  - host1: |
      cat > page/greeting <<END
      ${greeting}
      END
      docker build -q -t page page
    title: What a line wrote is there for the next one
  - host1: docker run --rm page cat /greeting
    save: said
    expect: { stdout: "it's 5 o'clock; \"tea\" costs $2" }
  - host1: printf '%s|' ${said}; printf '%s|' "${said}" '${said}'
    expect: { stdout: "it's|5|o'clock;|\"tea\"|costs|$2|it's 5 o'clock; \"tea\" costs $2|it's 5 o'clock; \"tea\" costs $2|" }
  - host1: docker exec one sh -c 'echo "${said}" > /said; wc -w < /said'
    expect: { stdout: "6" }
  - host1: if docker inspect nobody > /dev/null 2>&1; then echo there; else echo gone; fi
    expect: { stdout: gone }
  - host1: docker save busybox > image.tar; echo y | docker exec -i one cat; docker load < image.tar
    expect: { stdout: "/^y\\nLoaded image/" }
  - host1: docker rm -f $(docker ps -aq) | wc -l
    expect: { stdout: "3" }
  - host2: docker rm -f talker && docker ps -q | wc -l
    expect: { stdout: "0" }
always: [unique-addresses, { tables-agree: { within: 10s } }]
