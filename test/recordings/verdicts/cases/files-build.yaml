hosts: 1
files:
  page/Dockerfile: |
    FROM nginx
    COPY index.html /usr/share/nginx/html/
  page/index.html: Hello, ${user.name}
steps:
  - host1: docker build -q -t page page
  - { host1: docker run --rm page cat /usr/share/nginx/html/index.html, expect: { stdout: user.name } }
