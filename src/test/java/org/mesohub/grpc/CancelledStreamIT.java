package org.mesohub.grpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;

class CancelledStreamIT {
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RESET = 3;
  private static final int SETTINGS = 4;
  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;
  private static final String CANCEL = "\0\0\0\10";
  private static final String LIST_SERVICES = "\0\0\0\0\3:\1*";

  /** Go's reflection client ends its stream in this way. */
  @Test
  void a_stream_that_is_cancelled_as_it_ends_leaves_its_connection_open(@TempDir Path folder)
      throws IOException {
    try (var node = new NodeFixture(folder);
        var socket = new Socket("127.0.0.1", node.port())) {
      socket.setSoTimeout(30_000);
      var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
      var in = new DataInputStream(socket.getInputStream());
      out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
      frame(out, SETTINGS, 0, 0, "");
      for (int stream = 1; stream <= 5; stream += 2) {
        frame(
            out,
            HEADERS,
            END_HEADERS,
            stream,
            header(":method", "POST")
                + header(":scheme", "http")
                + header(":authority", "127.0.0.1")
                + header(":path", "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo")
                + header("content-type", "application/grpc"));
        frame(out, DATA, 0, stream, LIST_SERVICES);
        out.flush();
        assertThat(nextData(in)).contains("ObservationService");
        frame(out, DATA, END_STREAM, stream, "");
        frame(out, RESET, 0, stream, CANCEL);
        out.flush();
      }
    }
  }

  private static String header(String name, String value) {
    return "\0" + (char) name.length() + name + (char) value.length() + value;
  }

  private static void frame(DataOutputStream out, int type, int flags, int stream, String body)
      throws IOException {
    out.writeInt(body.length() << 8 | type);
    out.writeByte(flags);
    out.writeInt(stream);
    out.writeBytes(body);
  }

  private static String nextData(DataInputStream in) throws IOException {
    while (true) {
      int lengthAndType = in.readInt();
      in.skipNBytes(5);
      byte[] body = in.readNBytes(lengthAndType >>> 8);
      if ((lengthAndType & 0xff) == DATA && body.length > 0) {
        return new String(body, US_ASCII);
      }
    }
  }
}
