// Saves a draft, waits for the acknowledgement or an error, and saves the next a second later.

const { io } = require(process.env.VERSION);

const socket = io('http://server');

function save() {
  socket
    .emitWithAck('draft')
    .then(
      () => console.log('saving done'),
      (error) => console.error(error.message),
    )
    .finally(() => setTimeout(save, 1000));
}

save();
