# A ZooKeeper ensemble takes writes over a lossy overlay. The leader is cut off, the others elect a new one, and the old
# one catches up after a power loss.
hosts: 3
swarm: true
images: { test/zookeeper: real }
vars:
  servers: server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181
steps:
  - host1: docker network create -d overlay --attachable net
  - fault: { loss: 2%, plane: data }
  - host2: docker run -dit --name box --network net busybox
  # Of the first two members, the one with the greater id becomes the leader.
  - each: { n: [3, 2] }
    do:
      - host${n}: docker run -d --name zoo${n} --restart always --network net -e ZOO_MY_ID=${n}
          -e ZOO_SERVERS="${servers}" test/zookeeper
  - host2: echo srvr | docker exec -i box nc -w 2 zoo3 2181
    expect: { stdout: "Mode: leader" }
    within: 60s
  - host1: docker run -d --name zoo1 --network net -e ZOO_MY_ID=1 -e ZOO_SERVERS="${servers}" test/zookeeper
  - host2: docker exec zoo2 zookeeper client -server zoo1 create /owner alice
    within: 60s
  - fault: { partition: [[host3], [host1, host2]], id: split }
  - host2: for n in 1 2; do echo srvr | docker exec -i box nc -w 2 zoo$n 2181; done
    expect: { stdout: "Mode: leader" }
    within: 60s
  - host2: docker exec zoo2 zookeeper client -server zoo1 set /owner bob
    within: 60s
  # ZooKeeper does not sync its first snapshot, and refuses to start from a log without one.
  - host3: docker exec zoo3 sync
  - fault: { power-loss: host3, for: 1s }
  - lift: split
  - host2: echo srvr | docker exec -i box nc -w 2 zoo3 2181
    expect: { stdout: "Mode: follower" }
    within: 60s
  - host2: docker exec zoo2 zookeeper client -server zoo3 get /owner
    expect: { stdout: "/^bob$/m" }
