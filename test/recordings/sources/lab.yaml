# The lab that clone, record and export read. It uses only keys that every release knows.
name: office
seed: 5
coordinator: false
hosts:
  manager: { address: 10.50.0.12/24, interfaces: { eth1: 172.30.0.12/24 } }
  worker: { address: 10.50.0.13/24 }
