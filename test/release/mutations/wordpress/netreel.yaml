defaults: 3
engine: 28
images: real
hosts: 1
compose: .
steps:
  - host1: docker compose exec -T db mariadb -h db -e 'create database wordpress'
    within: 120s
  - host1: >-
      curl -fsS 'http://host1:8080/wp-admin/install.php?step=2'
      -d 'weblog_title=Lab&user_name=ann&admin_email=ann@example.com&admin_password=sesame-4711&admin_password2=sesame-4711'
    expect: { stdout: /Success!/ }
    within: 60s
  - workload:
      name: posts
      from: router
      to: http://host1:8080/
      rate: 30/m
      for: 9s
      timeout: 3s
      login: &login
        - { http: POST /wp-login.php, form: { log: ann, pwd: sesame-4711 }, ok: 302 }
        - { http: "GET /wp-admin/admin-ajax.php?action=rest-nonce", save: { nonce: /(\w+)/ } }
      requests:
        - http: POST /?rest_route=/wp/v2/posts
          headers: { X-WP-Nonce: $nonce }
          body: { title: $id, content: "${id}b", status: publish }
          ok: 201
          save: { post: .id }
        - GET /?p=$post
  - workload:
      name: uploads
      from: router
      to: http://host1:8080/
      rate: 30/m
      for: 9s
      timeout: 3s
      login: *login
      requests:
        - http: POST /?rest_route=/wp/v2/media
          headers: { X-WP-Nonce: $nonce }
          multipart: { file: { name: $id.txt, text: Notes on $id } }
          ok: 201
        - GET /wp-content/uploads/$id.txt
