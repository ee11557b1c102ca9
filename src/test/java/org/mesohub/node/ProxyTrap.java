package org.mesohub.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An HTTP proxy on loopback that forwards nothing. A program that honours the proxy variables, as
 * libcurl, Go and Python do, sends it every request for another host without resolving the name.
 */
final class ProxyTrap implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
  private final List<String> requests = new CopyOnWriteArrayList<>();

  ProxyTrap() throws IOException {
    var thread = new Thread(this::accept, "proxy-trap");
    thread.setDaemon(true);
    thread.start();
  }

  /** Replaces the proxy variables of a process's environment. */
  void configure(Map<String, String> environment) {
    environment.keySet().removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
    String url = "http://127.0.0.1:" + server.getLocalPort();
    environment.put("http_proxy", url);
    environment.put("https_proxy", url);
    environment.put("no_proxy", "127.0.0.1,localhost");
  }

  /** The request lines so far. Each is added before its client sees the connection close. */
  List<String> requests() {
    return List.copyOf(requests);
  }

  private void accept() {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
        requests.add(String.valueOf(lines.readLine()));
      } catch (IOException e) {
        if (!server.isClosed()) {
          requests.add(e.toString());
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
