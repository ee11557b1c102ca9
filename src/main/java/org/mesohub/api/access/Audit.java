package org.mesohub.api.access;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Writes audit records, as key-value pairs of a dedicated logger. Thread-safe. */
public final class Audit {
  public static final String LOGGER = "org.mesohub.audit";

  /** The principal of what a node does by itself. No token can have this name. */
  public static final String SYSTEM = "(system)";

  private static final Logger LOG = LoggerFactory.getLogger(LOGGER);
  private static final int VALUE_CHARS_MAX = 4_000;

  private Audit() {}

  /**
   * Records an event.
   *
   * @param address of the client; empty for none
   * @param outcome {@code OK}, or the name of the failure
   * @param details further fields; empty ones are left out
   */
  public static void record(
      String action, String principal, String address, String outcome, Map<String, ?> details) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("action", action);
    fields.put("principal", principal);
    fields.put("address", address);
    fields.put("outcome", outcome);
    fields.putAll(new TreeMap<>(details));
    fields.values().removeIf(""::equals);
    LoggingEventBuilder event = LOG.atInfo();
    for (Map.Entry<String, Object> field : fields.entrySet()) {
      Object value = field.getValue();
      event =
          event.addKeyValue(
              field.getKey(), value instanceof Number ? value : truncated(value.toString()));
    }
    event.log("audit");
  }

  private static String truncated(String text) {
    return text.length() > VALUE_CHARS_MAX ? text.substring(0, VALUE_CHARS_MAX) + "..." : text;
  }
}
