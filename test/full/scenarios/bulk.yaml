# TCP bulk through an overlay: segments cross in trains, and acknowledgments take the flow cache.
name: bulk
hosts: [host1, host2]
steps:
  - host1: docker network create -d overlay --attachable ov
  - host1: docker run -d --name server --network ov alpine sh -c 'apk add iperf3 && iperf3 -s'
  - wait: 5s
  - host2: docker run --network ov alpine sh -c 'apk add iperf3 && iperf3 -c server -n 3M'
