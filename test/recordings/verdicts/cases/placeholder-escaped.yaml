hosts: { server: {} }
vars: { dollar: $ }
files:
  app.properties: url=http://${dollar}{server.address}:${server.port}
steps:
  - { server: cat /app.properties, expect: { stdout: "//${dollar}{server.address}:" } }
  - { server: "echo '${dollar}{server.address}' | wc -c", expect: { stdout: "18" } }
