services:
  web:
    image: nginx
    restart: always
    ports: ["192.168.65.11:8080:80"]
    networks:
      default: { ipv4_address: 10.20.0.10 }
networks:
  default:
    ipam: { config: [{ subnet: 10.20.0.0/24 }] }
