FROM node:22
WORKDIR /app
COPY server.cjs .
EXPOSE 3000
CMD ["node", "server.cjs"]
