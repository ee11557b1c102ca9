package org.mesohub.node.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.access.Audit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies audit records to a file as JSON lines. They are rare, so the file is opened for each, and
 * can be rotated without a signal.
 */
public final class AuditFile extends AppenderBase<ILoggingEvent> {
  private static final Logger LOG = LoggerFactory.getLogger(AuditFile.class);
  private static final AuditFile APPENDER = new AuditFile();

  private volatile @Nullable Path file;

  private AuditFile() {}

  /** Creates the file; throws IllegalStateException if it cannot be written. */
  public static void check(@Nullable Path file) {
    write(file, new byte[0]);
  }

  /** Writes to this file from now on; null for none. */
  public static synchronized void use(@Nullable Path file) {
    check(file);
    APPENDER.file = file;
    if (!APPENDER.isStarted()
        && LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      APPENDER.setContext(context);
      APPENDER.start();
      context.getLogger(Audit.LOGGER).setLevel(Level.INFO);
      context.getLogger(Audit.LOGGER).addAppender(APPENDER);
    }
  }

  @Override
  protected void append(ILoggingEvent event) {
    try {
      write(file, JsonLines.encode(event));
    } catch (IllegalStateException e) {
      LOG.error("an audit record is only in this log: {}", e.getMessage());
    }
  }

  private static void write(@Nullable Path file, byte[] line) {
    try {
      if (file != null) {
        Files.write(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      }
    } catch (IOException e) {
      throw new IllegalStateException(
          "log.audit: %s cannot be written (%s); check its folder, permissions and disk space"
              .formatted(file, e),
          e);
    }
  }
}
