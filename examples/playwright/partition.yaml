# A Playwright test drives a real Chromium, while a partition cuts it off from the server for five seconds.
hosts: 2
images: real
share: ./app
vars:
  image: browser-test
steps:
  - host1: docker network create -d overlay --attachable net
  - host1: docker run -d --name web --network net -v /app:/app:ro ${image} node /app/server.mjs
  - host2: >-
      docker run -d --name browser --network net -v /app:/app:ro -w /app ${image}
      playwright test --reporter list --output /tmp/results
  - host1: docker logs web
    expect: { stdout: GET /status }
    within: 30s
  - fault: { partition: [[host1], [host2]], for: 5s }
  - host2: docker logs -f browser
    expect: { stdout: 1 passed }
