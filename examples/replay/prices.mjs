// Answers each datagram, which names an item, with that item's price.
import { createSocket } from 'node:dgram';

const socket = createSocket('udp4');

socket.on('message', (item, { port, address }) => socket.send(`${item}: ${item.length * 35} cents`, port, address));
socket.bind(7000);
