# DNS round robin: three containers share one alias. Docker's embedded DNS returns all three addresses in changing
# order, and clients use the first. The last steps show its weakness: DNS does not check health.
name: round robin by alias
hosts: { host1: {} }
steps:
  - host1: docker network create shop
    title: Names resolve only on user-defined networks
  - host1: docker run -d --name web1 --network shop --network-alias web nginx
  - host1: docker run -d --name web2 --network shop --network-alias web nginx
  - host1: docker run -d --name web3 --network shop --network-alias web nginx
  - host1: docker run -dit --name client --network shop busybox
  - host1: docker exec client nslookup web
    title: One name, three addresses
    expect: { stdout: '/172\.18\.0\.2[^]*172\.18\.0\.3|172\.18\.0\.3[^]*172\.18\.0\.2/' }
  - host1: docker exec client sh -c 'for i in 1 2 3 4 5 6 7 8 9; do ping -c 1 web | head -1; done | sort | uniq -c'
    title: Each call reaches another container
    expect: { stdout: '/(PING web[^]*){2}/' }
  - host1: docker pause web2
    title: One of them hangs
  - host1: docker exec client nslookup web
    title: Its address stays in the answer
    expect: { stdout: 172.18.0.3 }
  - host1: docker stop web2
    title: Its address is removed only when it stops
  - host1: docker exec client nslookup web
    expect: { not: 172.18.0.3 }
