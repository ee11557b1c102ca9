package org.mesohub.node.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import com.google.gson.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a log event as one flat JSON object on one line, in UTF-8. Logback's own JSON encoder
 * nests key-value pairs and stack frames in arrays, which log stores do not index as fields.
 */
public final class JsonLines {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX").withZone(ZoneOffset.UTC);
  private static final String STACK_TRACE = "stack_trace";

  private JsonLines() {}

  /** Key-value pairs become fields; a key that is already taken is prefixed with an underscore. */
  public static byte[] encode(ILoggingEvent event) {
    JsonObject line =
        line(
            event.getInstant(),
            event.getLevel().toString(),
            event.getLoggerName(),
            event.getThreadName(),
            event.getFormattedMessage());
    if (event.getKeyValuePairs() != null) {
      event.getKeyValuePairs().forEach(pair -> add(line, String.valueOf(pair.key), pair.value));
    }
    if (event.getThrowableProxy() != null) {
      line.addProperty(STACK_TRACE, ThrowableProxyUtil.asString(event.getThrowableProxy()));
    }
    return bytes(line);
  }

  /** Encodes a line that was printed to standard error instead of being logged. */
  static byte[] encodePrinted(String text) {
    String level = text.startsWith("ERROR") ? "ERROR" : "WARN";
    return bytes(line(Instant.now(), level, "stderr", Thread.currentThread().getName(), text));
  }

  private static JsonObject line(
      Instant time, String level, String logger, String thread, String message) {
    var line = new JsonObject();
    line.addProperty("time", TIME.format(time));
    line.addProperty("level", level);
    line.addProperty("logger", logger);
    line.addProperty("thread", thread);
    line.addProperty("message", message);
    return line;
  }

  private static void add(JsonObject line, String key, @Nullable Object value) {
    if (line.has(key) || key.equals(STACK_TRACE)) {
      add(line, "_" + key, value);
    } else if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
      line.addProperty(key, number);
    } else if (value instanceof Boolean flag) {
      line.addProperty(key, flag);
    } else {
      line.addProperty(key, value == null ? null : value.toString());
    }
  }

  private static byte[] bytes(JsonObject line) {
    return (line + "\n").getBytes(StandardCharsets.UTF_8);
  }
}
