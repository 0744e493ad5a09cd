services:
  web:
    image: nginx
    restart: always
    ports: ["8080:80"]
    depends_on: [db]
  db:
    image: nginx
    restart: always
    networks:
      default:
        ipv4_address: 172.30.0.2
networks:
  default:
    ipam:
      config:
        - subnet: 172.30.0.0/24
