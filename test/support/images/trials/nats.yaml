# A stream of NATS JetStream with three replicas keeps its messages, and takes more, when one server is cut off.
hosts: 3
swarm: true
images: { test/nats: real }
files:
  # Sends one request to a server, and prints the reply.
  ask.sh: |
    (printf 'CONNECT {"verbose":false}\r\nSUB reply 1\r\nPUB %s reply %d\r\n%s\r\n' "$2" ${#3} "$3"; sleep 2) |
      docker exec -i client nc -w 3 "$1" 4222 | grep -v ^INFO
steps:
  - host1: docker network create -d overlay --attachable net
  - fault: { loss: 3%, plane: data }
  - each: { n: 1 to 3 }
    do:
      - host${n}: docker run -d --name nats${n} --network net test/nats --jetstream --name nats${n} --cluster_name lab
          --cluster nats://0.0.0.0:6222 --routes nats://nats1:6222,nats://nats2:6222,nats://nats3:6222
  - host2: docker run -dit --name client --network net busybox
  - host2: |
      sh /ask.sh nats1 '$JS.API.STREAM.CREATE.orders' '{"name":"orders","subjects":["orders"],"num_replicas":3}'
    expect: { stdout: '"num_replicas":3' }
    within: 60s
  - host2: sh /ask.sh nats1 orders first
    expect: { stdout: '"seq":' }
    within: 30s
  - fault: { partition: [[host1], [host2, host3]] }
  - host2: sh /ask.sh nats2 orders second
    expect: { stdout: '"seq":' }
    within: 90s
  - host2: |
      sh /ask.sh nats3 '$JS.API.STREAM.MSG.GET.orders' '{"seq":1}'
    expect: { stdout: Zmlyc3Q= }
    within: 60s
