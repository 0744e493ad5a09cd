// Asks the price service for each visitor, and gives up after 400 ms. It takes each answer for the oldest question.
import { createSocket } from 'node:dgram';
import http from 'node:http';

const socket = createSocket('udp4');
const waiting = new Map();

function reply(item, text) {
  waiting.get(item)?.end(text);
  waiting.delete(item);
}

socket.on('message', (answer) => reply([...waiting.keys()][0], answer));

http
  .createServer((request, response) => {
    const item = request.url.slice(1);
    waiting.set(item, response);
    socket.send(item, 7000, process.env.PRICES);
    setTimeout(() => reply(item, `${item}: no price now`), 400);
  })
  .listen(80);
