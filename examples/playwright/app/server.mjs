// Serves a page that asks for the server's status every second, and says when it gets no answer.
import { createServer } from 'node:http';

const PAGE = `<!doctype html><title>Status</title>
<button>Watch</button> <p role="status">idle</p>
<script>
  async function poll() {
    document.querySelector('p').textContent = await fetch('/status', { signal: AbortSignal.timeout(2000) })
      .then((response) => response.text()).catch(() => 'offline');
    setTimeout(poll, 1000);
  }
  document.querySelector('button').onclick = poll;
</script>`;

createServer((request, response) => {
  console.log(request.method, request.url);
  response.setHeader('Content-Type', 'text/html');
  response.end(request.url === '/status' ? 'online' : PAGE);
}).listen(80);
