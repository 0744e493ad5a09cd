# Caddy issues its own certificate, and redirects to HTTPS. A workload follows, and sends its cookie back.
hosts: 1
images: real
began: 2026-01-01
files:
  /srv/Caddyfile: |
    {
      local_certs
      skip_install_trust
    }
    shop.test {
      header /login Set-Cookie "user=ann; Secure"
      respond "{scheme} for {cookie.user}"
    }
steps:
  - host1: docker run -d -p 80:80 -p 443:443 -v /srv/Caddyfile:/etc/caddy/Caddyfile:ro test/caddy
  - router: load --once --via host1 https://shop.test/
    within: 30s
  - workload:
      name: visitors
      from: router
      to: http://shop.test/
      via: host1
      for: 2s
      keep-alive: true
      login: GET /login
      requests: { http: GET /, ok: https for ann }
availability:
  - { of: visitors }
