# A limited, lossy link with measures of the network, a steady and three checked workloads, a fault, a stand-in, and a bound that fails.
coordinator: false
hosts: 2
images: any
service-times: { web: { time: { exponential: 5ms } } }
underlay:
  links: [{ between: [router, host1], latency: 3ms }, { between: [host1, host2], latency: 5ms, bandwidth: 300kbit, queue: fq_codel, loss: 1%, jitter: 2ms }]
steps:
  - host1: docker run -d --name web -p 80:80 nginx
  - host1: docker run -d example/unknown
  - host1: docker run -d --name db redis:7
  - workload: { name: orders, from: db, for: 200ms, clients: 1, settle: 1s, recover: 0s, calibrate: true, add: redis-cli sadd s $value, read: redis-cli smembers s }
  - workload: { name: feed, from: db, for: 300ms, clients: 1, settle: 0s, timeout: 100ms, subscriptions: { client: "redis://localhost", readers: slow } }
  - fault: { reshape: feed, size: 600, trim-all: true, for: 500ms }
  - seed: 5
  - workload: { name: news, from: db, for: 300ms, clients: 1, settle: 0s, timeout: 100ms, subscriptions: { cursor: none, publish: redis-cli publish news $value, subscribe: redis-cli subscribe news, readers: stay } }
  - { host1: iperf3 -s -1, background: true }
  - workload: { name: visitors, from: router, to: "http://host1/", arrivals: poisson, rate: 5/s, for: 1s }
  - fault: { delay: 10ms, for: 500ms }
  - fault: { http: slow, by: 20ms, container: web, share: 50%, for: 500ms }
  - host2: iperf3 -c 192.168.65.11 -n 20K -l 10K
  - { host1: docker exec db redis-cli client kill type pubsub, resets: [news] }
  - host1: docker exec db redis-cli flushdb
measure:
  queue: { link: [host2, host1], take: queue, at-most: 1 }
  rate: { link: [host2, host1], take: rate, every: 500ms }
  window: { tcp: host2, take: cwnd }
  latency: { workload: visitors, take: p50 }
  served: { calls: { from: router, to: web }, take: sent }
  usual: { link: [host2, host1], take: mean-queue }
  peak: { of: [queue, usual], take: ratio }
