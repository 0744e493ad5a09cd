# nginx passes requests to php-fpm on another host, which it finds by Docker's DNS, and reloads between them.
hosts: 3
swarm: true
images: real
steps:
  - host1: docker network create -d overlay --attachable net
  - fault: { loss: 5%, plane: data }
  # The limit of a script's CPU time would be a caveat.
  - host1: docker run -d --name php --network net test/php
      php-fpm8.2 --nodaemonize --fpm-config /etc/php-fpm.conf -d max_execution_time=0
  - host2: docker run -d --name web --network net -p 8080:80 test/nginx
  - host3: docker run --rm --network net test/nginx curl -sS http://web/index.php
    expect: { stdout: php 42 }
    within: 30s
  - host2: docker exec web nginx -s reload
  - host3: for n in $(seq 30); do wget -qO- http://192.168.65.12:8080/index.php; done | grep -c 'php 42'
    expect: { stdout: "30" }
  - host2: docker stop web && docker wait web
    expect: { stdout: "/^0$/m" }
  - host1: docker stop php && docker wait php
    expect: { stdout: "/^0$/m" }
