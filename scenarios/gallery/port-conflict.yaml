# Two containers publish port 8080 of one host: Docker's error, the container that it leaves behind, and three fixes.
name: port conflict
hosts: { host1: {} }
steps:
  - host1: docker run -d --name first -p 8080:80 nginx
  - host1: docker run -d --name second -p 8080:80 nginx
    title: The second container fails to start
    expect: { exit: 125, stderr: port is already allocated }
  - host1: docker ps -a --format '{{.Names}} {{.Status}}'
    title: It exists in state created, so a retry with this name would fail for another reason
    expect: { stdout: second Created }
  - host1: docker rm second
  - host1: docker run -d --name second -p 80 nginx
    title: "Fix 1: let Docker choose the port, and ask for it"
  - host1: docker port second
    expect: { stdout: '/0\.0\.0\.0:\d+/' }
  - host1: docker run -d --name third -p 127.0.0.1:8081:80 nginx
    title: "Fix 2: another port, here only on the host's loopback"
  - router: wget -q -T 2 -O - http://192.168.65.11:8081
    title: Other hosts cannot reach it
    expect: { exit: 1 }
  - host1: docker rm -f first
    title: "Fix 3: remove the container that has the port"
  - host1: docker run -d --name fourth -p 8080:80 nginx
  - router: wget -q -O - http://192.168.65.11:8080
    expect: { stdout: Welcome to nginx }
