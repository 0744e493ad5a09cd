# Two real keepalived share an address by VRRP. It moves when its holder fails, and both claim it in a partition.
#
#   docker build -t keepalived examples/keepalived
#   netreel run examples/keepalived/split-brain.yaml
name: keepalived has two masters in a partition
hosts: 3
images: [real, { busybox: simulated }]
image-lookup: engine-first
vars: { image: keepalived, address: 192.168.65.200 }
steps:
  # VRRP needs multicast and ARP between the hosts, which an overlay does not carry.
  - each: { n: 1 to 3 }
    do:
      - host${n}: docker network create -d macvlan --subnet 192.168.65.0/24 -o parent=eth0 lan
  - host3: docker run -d --name client --network lan --ip 192.168.65.103 busybox sleep infinity
  - each: { n: 1 to 2 }
    do:
      - host${n}: |
          docker run -d --name router --network lan --ip 192.168.65.10${n} --cap-add NET_ADMIN ${image} sh -c '
            echo "vrrp_instance shared {
              interface eth0
              virtual_router_id 51
              priority 10${n}
              virtual_ipaddress {
                ${address}/24
              }
            }" > /etc/keepalived/keepalived.conf
            exec keepalived --dont-fork --log-console'
  - wait: 10s
  - host2: docker exec router ip -brief address
    title: The router with the higher priority has the address
    expect: { stdout: "${address}" }
  - host1: docker exec router ip -brief address
    expect: { not: "${address}" }

  - phase: partition
  - fault: { partition: [[host1], [host2, host3]], id: split }
  - wait: 5s
  - each: { n: 1 to 2 }
    do:
      - host${n}: docker exec router ip -brief address
        title: The router of host${n} claims the address
        expect: { stdout: "${address}" }
  - lift: split
  - host1: docker exec router ip -brief address
    title: After the partition one gives it up
    expect: { not: "${address}" }
    within: 5s
  - host3: docker exec client ping -c 1 ${address}

  - phase: failover
  - fault: { power-loss: host2 }
  - wait: 5s
  - host3: docker exec client ping -c 1 -W 1 ${address}
    title: The client reaches the address on the other host
