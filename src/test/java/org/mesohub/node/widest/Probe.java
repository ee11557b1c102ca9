package org.mesohub.node.widest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One request. It is written to a socket, because clients refuse or escape some of these URLs, and
 * lose a refusal that arrives while they still send.
 *
 * @param label names it in a failure
 * @param head the method and the URL
 * @param headers lines, each with its line end
 * @param isOrdinary whether it asks for all that is stored, so that its HTTP status may refuse it
 *     only for lack of memory
 */
record Probe(String label, String head, String headers, Supplier<byte[]> body, boolean isOrdinary) {
  /** The client leaves after so much of a response. */
  private static final int READ_BYTES_MAX = 2 << 20;

  private static final int HANG_GUARD_MS = 120_000;

  /** The client leaves a response that has begun and pauses, since some never end. */
  private static final int PAUSE_MS = 500;

  private static final Pattern GRPC_STATUS = Pattern.compile("grpc-status: ?(\\d+)");

  /**
   * @param text as much of the response as was read, with its headers
   */
  record Reply(String text) {
    int status() {
      return Integer.parseInt(text.substring(9, 12));
    }

    /** 0 unless the response has another. */
    int grpcStatus() {
      Matcher status = GRPC_STATUS.matcher(text);
      return status.find() ? Integer.parseInt(status.group(1)) : 0;
    }

    @Override
    public String toString() {
      return status() + " " + text.substring(Math.max(0, text.length() - 400));
    }
  }

  static Probe get(String label, String url, boolean isOrdinary) {
    return new Probe(label, "GET " + url, "", () -> new byte[0], isOrdinary);
  }

  Reply send(int port) throws IOException {
    byte[] bytes = body.get();
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String lines =
          "%s HTTP/1.1\r\nhost: localhost\r\ncache-control: no-cache\r\ncontent-length: %d\r\n%s\r\n"
              .formatted(head, bytes.length, headers);
      socket.getOutputStream().write(lines.getBytes(UTF_8));
      if (bytes.length > 0) {
        new Thread(() -> write(socket, bytes)).start();
      }
      return read(socket);
    }
  }

  private static void write(Socket socket, byte[] bytes) {
    try {
      socket.getOutputStream().write(bytes);
    } catch (IOException refusedEarly) {
      // The response tells why.
    }
  }

  private static Reply read(Socket socket) throws IOException {
    InputStream in = socket.getInputStream();
    socket.setSoTimeout(HANG_GUARD_MS);
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
      int next = in.read();
      if (next < 0) {
        throw new IOException("the connection was closed without a response");
      }
      head.append((char) next);
    }
    socket.setSoTimeout(PAUSE_MS);
    return new Reply(head + body(in, head.toString()));
  }

  private static String body(InputStream in, String head) throws IOException {
    Matcher length = Pattern.compile("content-length: (\\d+)").matcher(head);
    long expected =
        length.find()
            ? Long.parseLong(length.group(1))
            : head.contains("chunked") ? Long.MAX_VALUE : 0;
    var body = new ByteArrayOutputStream();
    byte[] part = new byte[1 << 16];
    String tail = "\r\n";
    try {
      while (body.size() < Math.min(expected, READ_BYTES_MAX) && !tail.endsWith("\r\n0\r\n\r\n")) {
        int count = in.read(part);
        if (count < 0) {
          break;
        }
        body.write(part, 0, count);
        tail += new String(part, Math.max(0, count - 7), Math.min(7, count), ISO_8859_1);
      }
    } catch (SocketTimeoutException paused) {
      // The node has answered.
    }
    return body.toString(ISO_8859_1);
  }
}
