package org.mesohub.node.log;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/**
 * A replacement for {@code System.err} that wraps each printed line in a JSON object while the log
 * format is JSON, and passes it through otherwise. Thread-safe.
 */
public final class StandardError extends PrintStream {
  private static final int LINE_BYTES_MAX = 64 << 10;

  private final PrintStream original;

  private StandardError(PrintStream original, BooleanSupplier json) {
    super(new Lines(original, json), false, StandardCharsets.UTF_8);
    this.original = original;
  }

  /** Replaces {@code System.err}, unless that is already done. */
  public static void install(BooleanSupplier json) {
    if (!(System.err instanceof StandardError)) {
      System.setErr(new StandardError(System.err, json));
    }
  }

  /** Writes an encoded log event as it is, without interleaving with other threads. */
  public static void writeEvent(byte[] event) {
    PrintStream target = System.err instanceof StandardError own ? own.original : System.err;
    target.write(event, 0, event.length);
    target.flush();
  }

  /** Guarded by the lock of the enclosing stream. */
  private static final class Lines extends OutputStream {
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final PrintStream target;
    private final BooleanSupplier json;

    Lines(PrintStream target, BooleanSupplier json) {
      this.target = target;
      this.json = json;
    }

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      if (json.getAsBoolean()) {
        for (int i = offset; i < offset + length; i++) {
          line.write(bytes[i]);
          if (bytes[i] == '\n' || line.size() >= LINE_BYTES_MAX) {
            endLine();
          }
        }
      } else {
        target.write(bytes, offset, length);
      }
      target.flush();
    }

    private void endLine() {
      String text = line.toString(StandardCharsets.UTF_8).stripTrailing();
      line.reset();
      if (!text.isEmpty()) {
        target.writeBytes(JsonLines.encodePrinted(text));
      }
    }
  }
}
