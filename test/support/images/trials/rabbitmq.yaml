# A quorum queue on three RabbitMQ nodes takes confirmed messages over a lossy overlay. Its leader's host loses its
# power, and the other two deliver every message and take more.
hosts: 3
swarm: true
images: real
vars:
  client: docker exec client python3 /app/client.py
files:
  app/cluster.conf: |
    cluster_formation.peer_discovery_backend = classic_config
    cluster_formation.classic_config.nodes.1 = rabbit@rabbit1
  # Erlang seeks each module in a hundred folders in turn. Naming the usual ones first saves most calls of a start.
  app/start.sh: |
    usual=$(echo /usr/lib/rabbitmq/lib/*/plugins/{rabbit,rabbit_common,rabbitmq_prelaunch,ra,cuttlefish}-*/ebin \
      /usr/lib/erlang/lib/{stdlib,kernel,mnesia,compiler}-*/ebin)
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-pa $usual" exec rabbitmq-server
  app/client.py: |
    import sys, pika
    action, node = sys.argv[1:]
    channel = pika.BlockingConnection(pika.ConnectionParameters(node)).channel()
    if action == 'publish':
        channel.queue_declare('orders', durable=True, arguments={'x-queue-type': 'quorum'})
        channel.confirm_delivery()
        for n in range(20):
            channel.basic_publish('', 'orders', b'%d' % n)
    if action == 'consume':
        print(len(list(iter(lambda: channel.basic_get('orders', auto_ack=True)[2], None))), 'messages')
steps:
  - host1: docker network create -d overlay --attachable net
  - fault: { loss: 2%, plane: data }
  - host2: docker run -d --name client --network net -v /app:/app test/rabbitmq sleep infinity
  - each: { n: 1 to 3 }
    do:
      - host${n}: docker run -d --name rabbit${n} --hostname rabbit${n} --network net -e RABBITMQ_ERLANG_COOKIE=lab
          -v /app:/app -v /app/cluster.conf:/etc/rabbitmq/conf.d/cluster.conf test/rabbitmq bash /app/start.sh
      - host${n}: docker logs rabbit${n} 2>&1 | grep 'Server startup complete'
        within: 60s
  - host2: ${client} publish rabbit1
  - fault: { power-loss: host1 }
  # The node refuses the first message, which it has sent to the dead leader.
  - host2: ${client} publish rabbit2
    within: 120s
  - host2: ${client} consume rabbit3
    expect: { stdout: 40 messages }
