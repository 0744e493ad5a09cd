import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** An API without a front page: only /actuator/health answers, with 200 while Redis does. */
public class Inventory {
  static boolean isRedisUp() {
    try (Socket redis = new Socket()) {
      redis.connect(new InetSocketAddress("cache", 6379), 500);
      redis.setSoTimeout(500);
      redis.getOutputStream().write("PING\r\n".getBytes());
      return redis.getInputStream().read() == '+';
    } catch (IOException error) {
      return false;
    }
  }

  public static void main(String[] arguments) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
    server.createContext("/actuator/health", exchange -> {
      exchange.sendResponseHeaders(isRedisUp() ? 200 : 503, -1);
      exchange.close();
    });
    server.start();
  }
}
