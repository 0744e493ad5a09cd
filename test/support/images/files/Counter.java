// A counter over HTTP that syncs each increment to disk and copies it to the backup that BACKUP names.
// `counter.go` has the same interface.

import static java.nio.file.StandardOpenOption.*;

import com.sun.net.httpserver.HttpServer;
import java.net.*;
import java.net.http.*;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.Executors;

public class Counter {
  public static void main(String[] arguments) throws Exception {
    // The counter is the size of this file.
    var log = FileChannel.open(Path.of("/data/log"), CREATE, APPEND);
    var backup = System.getenv("BACKUP");
    var client = HttpClient.newHttpClient();
    var server = HttpServer.create(new InetSocketAddress(80), 0);
    server.createContext("/add", exchange -> {
      if (backup != null) {
        var request = HttpRequest.newBuilder(URI.create("http://" + backup + "/add")).build();
        client.sendAsync(request, HttpResponse.BodyHandlers.discarding()).join();
      }
      log.write(ByteBuffer.wrap("+".getBytes()));
      log.force(false);
      exchange.sendResponseHeaders(200, -1);
      exchange.close();
    });
    server.createContext("/count", exchange -> {
      exchange.sendResponseHeaders(200, 0);
      new ProcessBuilder("wc", "-c", "/data/log").start().getInputStream().transferTo(exchange.getResponseBody());
      exchange.close();
    });
    server.setExecutor(Executors.newFixedThreadPool(4));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("stopped")));
    server.start();
  }
}
