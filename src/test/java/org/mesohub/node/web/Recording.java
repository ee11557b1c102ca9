package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContentDecompressor;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseDecoder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpHeaders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.HttpProbe.Reply;

/**
 * The requests that a real client sent while a script ran, for replay where it is not installed.
 * They are in {@code src/test/clients/recordings}: each request line follows the headers that apply
 * to it. They are replayed byte for byte, except for {@code Host} and {@code Connection}.
 *
 * @param script in {@code src/test/clients}
 */
record Recording(String client, String script) {
  private static final String HEADING =
      """
      # The requests of %s %s, recorded while %s passed against a node. Do not edit.
      # To record again, run the live test of that script with MESOHUB_RECORD set to the client's version,
      # and MESOHUB_PYTHON or MESOHUB_RSCRIPT to an interpreter that has the client.
      """;

  /** Runs the script against a base URL and returns its output. */
  interface Script {
    String run(String base) throws IOException;
  }

  private Path file() {
    return ClientPrograms.SCRIPTS.resolve("recordings/" + script.replaceAll("\\.\\w+$", ".txt"));
  }

  /**
   * Runs the real client and returns its output. If {@code MESOHUB_RECORD} is set, to the client's
   * version, a successful run replaces the recording.
   */
  String live(int port, Script live) throws Exception {
    String version = System.getenv("MESOHUB_RECORD");
    if (version == null) {
      return live.run("http://127.0.0.1:" + port);
    }
    FutureTask<String> requests;
    String output;
    try (var proxy = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
      requests = new FutureTask<>(() -> relayUntilClosed(proxy, port));
      new Thread(requests, "recorder").start();
      output = live.run("http://127.0.0.1:" + proxy.getLocalPort());
    }
    Files.writeString(file(), HEADING.formatted(client, version, script) + requests.get());
    return output;
  }

  private static String relayUntilClosed(ServerSocket proxy, int port) throws IOException {
    var text = new StringBuilder();
    List<String> previous = List.of();
    while (true) {
      try (Socket socket = proxy.accept()) {
        var head = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
        String request = head.readLine();
        List<String> headers =
            head.lines()
                .takeWhile(line -> !line.isEmpty())
                .filter(line -> !line.matches("(?i)(host|connection):.*"))
                .toList();
        if (!headers.equals(previous)) {
          text.append('\n').append(String.join("\n", headers)).append('\n');
          previous = headers;
        }
        text.append(request).append('\n');
        socket.getOutputStream().write(exchange(port, request, headers));
      } catch (IOException e) {
        if (proxy.isClosed()) {
          return text.toString();
        }
        throw e;
      }
    }
  }

  /** Uses a socket because the JDK's clients add headers or drop an empty query. */
  private static byte[] exchange(int port, String request, List<String> headers)
      throws IOException {
    String head =
        "%s\r\nHost: 127.0.0.1:%d\r\n%s\r\nConnection: close\r\n\r\n"
            .formatted(request, port, String.join("\r\n", headers));
    try (var socket = new Socket("127.0.0.1", port)) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(head.getBytes(ISO_8859_1));
      return socket.getInputStream().readAllBytes();
    }
  }

  private static Reply decode(byte[] bytes) {
    var channel =
        new EmbeddedChannel(
            new HttpResponseDecoder(),
            new HttpContentDecompressor(0),
            new HttpObjectAggregator(1 << 24));
    channel.writeInbound(Unpooled.wrappedBuffer(bytes));
    channel.finish();
    FullHttpResponse response = channel.readInbound();
    try {
      assertThat(response.decoderResult().cause()).isNull();
      var headers =
          response.headers().names().stream()
              .collect(Collectors.toMap(name -> name, response.headers()::getAll));
      return new Reply(
          response.status().code(),
          HttpHeaders.of(headers, (name, value) -> true),
          ByteBufUtil.getBytes(response.content()));
    } finally {
      response.release();
    }
  }

  Replay replay(int port) throws IOException {
    return new Replay(port, Files.readAllLines(file()));
  }

  /** A cursor over the recorded requests. */
  static final class Replay {
    private final int port;
    private final Deque<String> lines;
    private final List<String> headers = new ArrayList<>();

    private Replay(int port, List<String> lines) {
      this.port = port;
      this.lines = new ArrayDeque<>(lines);
      this.lines.removeIf(line -> line.startsWith("#"));
    }

    /** Sends the next request, which must contain {@code part} and get status 200. */
    Reply next(String part) throws IOException {
      String line = lines.remove();
      for (; !line.startsWith("GET "); line = lines.remove()) {
        if (line.isEmpty()) {
          headers.clear();
        } else {
          headers.add(line);
        }
      }
      assertThat(line).contains(part);
      byte[] response = exchange(port, line, headers);
      if (headers.stream().noneMatch(header -> header.contains("gzip"))) {
        assertThat(new String(response, ISO_8859_1))
            .doesNotContainIgnoringCase("content-encoding:");
      }
      return decode(response).expect(200);
    }

    void assertFinished() {
      assertThat(lines).as("requests that were not replayed").isEmpty();
    }
  }
}
