package org.mesohub.node.log;

import java.util.Objects;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Passes the records of java.util.logging, which the JDK, Caffeine and protobuf use, to SLF4J. */
public final class JulBridge extends Handler {
  private final SimpleFormatter formatter = new SimpleFormatter();

  private JulBridge() {}

  /** Replaces the console handler, unless that is already done. */
  public static void install() {
    Logger root = Logger.getLogger("");
    boolean installed = false;
    for (Handler handler : root.getHandlers()) {
      installed |= handler instanceof JulBridge;
      if (handler instanceof ConsoleHandler) {
        root.removeHandler(handler);
      }
    }
    if (!installed) {
      root.addHandler(new JulBridge());
    }
  }

  @Override
  public void publish(LogRecord record) {
    LoggerFactory.getLogger(Objects.requireNonNullElse(record.getLoggerName(), "java.util.logging"))
        .atLevel(level(record.getLevel().intValue()))
        .setCause(record.getThrown())
        .log(() -> formatter.formatMessage(record));
  }

  private static Level level(int value) {
    if (value >= java.util.logging.Level.SEVERE.intValue()) {
      return Level.ERROR;
    }
    if (value >= java.util.logging.Level.WARNING.intValue()) {
      return Level.WARN;
    }
    return value >= java.util.logging.Level.INFO.intValue() ? Level.INFO : Level.DEBUG;
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
