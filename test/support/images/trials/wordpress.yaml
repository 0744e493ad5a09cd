# WordPress under Apache installs itself in MariaDB on another host. Its first post outlasts a power loss there.
hosts: 2
swarm: true
images: real
began: 2026-01-01
vars:
  site: http://192.168.65.11:8080
steps:
  - host1: docker network create -d overlay --attachable net
  - host2: docker run -d --name db --restart always --network net test/mariadb
  - host2: docker exec db mariadb -h db -e 'create database wordpress'
    within: 120s
  - host1: docker run -d --name web --init --network net -p 8080:80 -v /etc/localtime:/etc/localtime:ro test/wordpress
  - host1: curl -fsS ${site}/wp-admin/install.php?step=2 -d 'weblog_title=Lab&user_name=admin&admin_email=a@example.com'
    expect: { stdout: /Success!/ }
    within: 60s
  - host1: curl -fsS ${site}/
    expect: { stdout: /Hello world!/ }
  - fault: { power-loss: host2, for: 3s }
  - host1: curl -fsS -m 20 ${site}/
    expect: { stdout: /Welcome to WordPress/ }
    within: 120s
