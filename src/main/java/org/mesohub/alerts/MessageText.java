package org.mesohub.alerts;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.StringJoiner;
import org.mesohub.config.AlertSettings.Rule;
import org.mesohub.config.Units;
import org.mesohub.observation.Timestamps;
import org.mesohub.proto.internal.v1.AlertMessage;
import org.mesohub.proto.internal.v1.AlertStation;

/** Renders messages as text and as a webhook's JSON. */
final class MessageText {
  static final String TEST = "test";

  /** The name and the condition of the alert for a peer that does not respond. */
  static final String UNREACHABLE = "unreachable";

  private static final int LINES_MAX = 50;
  private static final int LINE_CHARS_MAX = 300;

  private MessageText() {}

  static String subject(AlertMessage message) {
    String start = name(message) + " " + message.getState();
    return switch (message.getCount()) {
      case 0 -> start;
      case 1 -> start + ": " + label(message.getStations(0));
      default ->
          start + ": " + message.getCount() + (isOfPeers(message) ? " clusters" : " stations");
    };
  }

  private static boolean isOfPeers(AlertMessage message) {
    return message.getWhen().equals(UNREACHABLE);
  }

  /** A receiver that acts on a rule's name must not take an outage for that rule's condition. */
  private static String name(AlertMessage message) {
    return isOfPeers(message) ? UNREACHABLE : message.getAlert();
  }

  static String text(AlertMessage message) {
    var text = new StringJoiner("\n").add(subject(message));
    if (message.getState().equals(TEST)) {
      text.add("This is a test; no station is affected.");
    }
    message.getStationsList().stream().limit(LINES_MAX).forEach(one -> text.add(line(one)));
    if (message.getCount() > LINES_MAX) {
      text.add("and " + (message.getCount() - LINES_MAX) + " more");
    }
    return text.add(
            "Rule: %s. Checked at %s.".formatted(message.getWhen(), time(message.getTimeUs())))
        .toString();
  }

  private static String line(AlertStation one) {
    String state =
        one.getDetail().isEmpty()
            ? (one.getValue() + " " + one.getUnit()).strip() + " at " + time(one.getTimeUs())
            : one.getDetail()
                + (one.getTimeUs() == 0 ? "" : ", last report " + time(one.getTimeUs()));
    String line = label(one) + ": " + oneLine(state);
    return line.length() > LINE_CHARS_MAX ? line.substring(0, LINE_CHARS_MAX) + "…" : line;
  }

  private static String label(AlertStation one) {
    if (one.getNetwork().isEmpty()) {
      return oneLine("cluster " + one.getCluster());
    }
    String id = one.getNetwork() + "/" + one.getStation();
    String at = one.getCluster().isEmpty() ? "" : " at " + one.getCluster();
    return oneLine((one.getName().isEmpty() ? id : id + " (" + one.getName() + ")") + at);
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\p{Cntrl}", " ");
  }

  static JsonObject json(AlertMessage message, String cluster) {
    var stations = new JsonArray();
    for (AlertStation one : message.getStationsList()) {
      String value = one.getValue();
      stations.add(
          new JsonObject()
              .put("network", one.getNetwork())
              .put("station", one.getStation())
              .put("name", one.getName())
              .put("time", one.getTimeUs() == 0 ? null : Timestamps.format(one.getTimeUs()))
              .put(
                  "value",
                  value.matches("-?[0-9]+(\\.[0-9]+)?")
                      ? new BigDecimal(value)
                      : value.isEmpty() ? null : value)
              .put("unit", one.getUnit())
              .put("detail", one.getDetail()));
      if (!one.getCluster().isEmpty()) {
        stations.getJsonObject(stations.size() - 1).put("cluster", one.getCluster());
      }
    }
    return new JsonObject()
        .put("id", message.getId())
        // Chat services read <...> as a link or a mention, and names come from stations.
        .put("text", text(message).replaceAll("<(?=[!@#a-zA-Z])", "< "))
        .put("cluster", cluster)
        .put("alert", name(message))
        .put("when", message.getWhen())
        .put("state", message.getState())
        .put("time", time(message.getTimeUs()))
        .put("count", message.getCount())
        .put("stations", stations);
  }

  static String when(Rule rule) {
    return rule.when()
        + (rule.lasting().isZero() ? "" : " for " + Units.formatDuration(rule.lasting()));
  }

  /** A duration in the largest unit of which it has two. */
  static String span(long micros) {
    long seconds = MICROSECONDS.toSeconds(micros);
    if (seconds < 2 * 3_600) {
      return seconds < 120 ? seconds + " s" : seconds / 60 + " min";
    }
    return seconds < 2 * 86_400 ? seconds / 3_600 + " h" : seconds / 86_400 + " days";
  }

  private static String time(long micros) {
    return Timestamps.format(micros - Math.floorMod(micros, 1_000_000L));
  }
}
