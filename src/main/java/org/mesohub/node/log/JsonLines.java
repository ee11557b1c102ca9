package org.mesohub.node.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ControlCodes;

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
      line.put(STACK_TRACE, ThrowableProxyUtil.asString(event.getThrowableProxy()));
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
    return new JsonObject()
        .put("time", TIME.format(time))
        .put("level", level)
        .put("logger", logger)
        .put("thread", thread)
        .put("message", message);
  }

  private static void add(JsonObject line, String key, @Nullable Object value) {
    if (line.containsKey(key) || key.equals(STACK_TRACE)) {
      add(line, "_" + key, value);
    } else if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
      line.put(key, number);
    } else if (value instanceof Boolean flag) {
      line.put(key, flag);
    } else {
      line.put(key, value == null ? null : value.toString());
    }
  }

  /** Some readers also end a line at U+2028, which JSON need not escape. */
  private static byte[] bytes(JsonObject line) {
    return (ControlCodes.inLine(line.encode()) + "\n").getBytes(StandardCharsets.UTF_8);
  }
}
