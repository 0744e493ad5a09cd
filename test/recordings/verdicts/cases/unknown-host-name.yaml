hosts: [web, db]
steps:
  - web: docker run -d --name db redis:7
  # The default bridge resolves no container names.
  - { web: docker run --rm busybox ping -c 1 db, expect: { exit: 1 } }
