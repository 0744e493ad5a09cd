services:
  web:
    image: nginx
    restart: always
    networks:
      default: { ipv4_address: 10.20.0.10 }
networks:
  default:
    ipam: { config: [{ subnet: 10.20.0.0/24 }] }
