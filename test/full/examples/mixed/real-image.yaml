# A real program changes a file of its image, and serves a workload over a limited link while it stalls.
# Checks fold the history.
coordinator: false
hosts: 2
images: real
vars: { file: /usr/local/bin/musl-echo }
underlay:
  links: [{ between: [host1, host2], latency: 5ms, bandwidth: 10Mbit }]
steps:
  - host1: docker run -d --name web -p 80:80 test/musl httpd -f -h /etc
  - host1: docker exec web sh -c 'echo x | dd of=${file} conv=notrunc && wc -c ${file}'
    title: change
  - fault: { stall: web, by: 5ms, for: 1s }
  - workload: { name: visitors, from: host2, to: "http://host1/hosts", rate: 3/s, for: 1s }
  - wait: 1s
never: [ContainerDied]
measure:
  size: { step: change, match: '/^(\d+) .usr/' }
  latency: { workload: visitors, take: p50 }
