// Answers each datagram, which names an item, with that item's price.
const socket = require('node:dgram').createSocket('udp4');

socket.on('message', (item, { port, address }) => socket.send(`${item}: ${item.length * 35} cents`, port, address));
socket.bind(7000);
