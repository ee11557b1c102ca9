package org.mesohub.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;

/** Captures standard error, and restores it and the default log settings when closed. */
public final class CapturedLog implements AutoCloseable {
  private final PrintStream original = System.err;
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  public CapturedLog() {
    System.setErr(new PrintStream(written, true, UTF_8));
  }

  public String text() {
    return written.toString(UTF_8);
  }

  public List<String> lines() {
    return text().lines().toList();
  }

  @Override
  public void close() {
    Logging.apply("info", false);
    System.setErr(original);
  }
}
