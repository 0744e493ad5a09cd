FROM node:22
WORKDIR /app
COPY server.js .
EXPOSE 3000
CMD ["node", "server.js"]
