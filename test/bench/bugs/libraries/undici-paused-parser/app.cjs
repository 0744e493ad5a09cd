// Checks a page every two seconds, and looks only at the status.

const { fetch } = require(process.env.VERSION);

setInterval(
  () =>
    fetch('http://server/').then(
      ({ status }) => console.log(`check done: ${status}`),
      (error) => console.error(error.message),
    ),
  2000,
);
