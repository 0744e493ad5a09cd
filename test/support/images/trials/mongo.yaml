# Four threads write to a MongoDB replica set with majority acknowledgement, over a lossy overlay. The primary is cut
# off, the others elect a new one, and the old one catches up after a power loss.
hosts: 3
swarm: true
images: real
vars:
  client: docker exec client python /app/client.py
files:
  app/client.py: |
    import sys
    from concurrent.futures import ThreadPoolExecutor
    from pymongo import MongoClient
    action, *members = sys.argv[1:]
    client = MongoClient(members, w='majority', directConnection=len(members) == 1, connectTimeoutMS=2000)
    orders = client.shop.orders
    if action == 'initiate':
        client.admin.command('replSetInitiate', {'_id': 'lab', 'settings': {'electionTimeoutMillis': 3000},
            'members': [{'_id': n, 'host': f'mongo{n}', 'priority': 2 if n == 1 else 1} for n in (1, 2, 3)]})
    if action == 'write':
        list(ThreadPoolExecutor(4).map(lambda n: orders.insert_one({'n': n}), range(20)))
    if action != 'initiate':
        print(orders.count_documents({}), 'orders at', client.address[0])
steps:
  - host1: docker network create -d overlay --attachable net
  - fault: { loss: 2%, plane: data }
  - together:
      - each: { n: 1 to 3 }
        do:
          - host${n}: docker run -d --name mongo${n} --restart always --network net test/mongo
              mongod --bind_ip_all --replSet lab
  - host2: docker run -d --name client --network net -v /app:/app test/mongo sleep infinity
  - host2: ${client} initiate mongo1
    within: 30s
  - host2: ${client} write mongo1 mongo2 mongo3
    expect: { stdout: 20 orders at mongo1 }
  - fault: { partition: [[host1], [host2, host3]], id: split }
  - host2: ${client} write mongo2 mongo3
    expect: { stdout: "/40 orders at mongo[23]/" }
  - fault: { power-loss: host1, for: 1s }
  - lift: split
  - wait: 5s
  - host2: ${client} count mongo1
    expect: { stdout: 40 orders at mongo1 }
    within: 60s
