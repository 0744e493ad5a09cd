# A run with a connection that works, one that fails, and a step that fails.
hosts: 1
steps:
  - host1: docker network create shop
  - host1: docker run -d --name web --network shop -p 8080:80 nginx
  - host1: docker run -d --name app --network shop -e WEB_URL=http://web:80 -e API_URL=http://web:81 busybox sleep 1d
  - wait: 1s
  - host1: docker exec app wget -q -T 1 -O - web
  - host1: docker exec app wget -q -T 1 -O - web:81
