package org.mesohub.query.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MICROSECONDS;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.MathContext;
import java.net.URLEncoder;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.api.config.Units;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.UnitSymbols;
import org.mesohub.observation.Wording;
import org.mesohub.proto.internal.v1.AlertMessage;
import org.mesohub.proto.internal.v1.AlertStation;

/**
 * Renders messages as text and as the default JSON of a webhook.
 *
 * @param site the address of the web pages
 */
record MessageText(String cluster, String site) {
  static final String TEST = "test";

  /** The name and the condition of the alert for a peer that does not respond. */
  static final String UNREACHABLE = "unreachable";

  static final int LINES_MAX = 50;
  private static final int LINE_CHARS_MAX = 300;
  private static final Pattern WORD = Pattern.compile("[^\\s<>=!]+");
  private static final String NUMBER = "-?[0-9]+(\\.[0-9]+)?";

  private static final DateTimeFormatter LOCAL =
      DateTimeFormatter.ofPattern("d MMM HH:mm z", Locale.ENGLISH);

  /** A line of a message, with its station's page or an empty link. */
  record Line(String text, String link) {}

  static String subject(AlertMessage message) {
    String start = inert(name(message)) + " " + message.getState();
    return switch (message.getCount()) {
      case 0 -> start;
      case 1 -> start + ": " + label(message.getStations(0));
      default -> start + ": " + message.getCount() + " " + plural(message);
    };
  }

  private static String plural(AlertMessage message) {
    return switch (message.getWhen()) {
      case UNREACHABLE -> "clusters";
      case AlertSettings.UNDELIVERED -> "deliveries";
      default -> "stations";
    };
  }

  private static boolean isOfPeers(AlertMessage message) {
    return message.getWhen().equals(UNREACHABLE);
  }

  /** A receiver that acts on a rule's name must not take an outage for that rule's condition. */
  private static String name(AlertMessage message) {
    return isOfPeers(message) ? UNREACHABLE : message.getAlert();
  }

  /** The subject, at most {@code listed} stations, and the rule. */
  List<Line> lines(AlertMessage message, int listed) {
    var lines = new ArrayList<Line>(List.of(new Line(subject(message), "")));
    message.getStationsList().stream().limit(listed).map(this::line).forEach(lines::add);
    int more = message.getCount() - (lines.size() - 1);
    if (more > 0) {
      lines.add(new Line("and " + more + " more", page("stations")));
    } else if (message.getState().equals(TEST)) {
      lines.add(new Line("This is a test; no station is affected.", page("stations")));
    }
    lines.add(new Line(inert("Rule: " + everyday(message.getWhen())), ""));
    return lines;
  }

  /** A condition with the label of its variable and the symbol of its unit. */
  private static String everyday(String when) {
    return WORD.matcher(when)
        .replaceAll(word ->
            Matcher.quoteReplacement(
                word.start() == 0 ? Wording.label(word.group()) : UnitSymbols.of(word.group())));
  }

  static String join(List<Line> lines, UnaryOperator<String> escape) {
    var text = new StringJoiner("\n");
    lines.forEach(line -> text.add((escape.apply(line.text()) + "\n" + line.link()).strip()));
    return text.toString();
  }

  String text(AlertMessage message) {
    return join(lines(message, LINES_MAX), text -> text);
  }

  Line line(AlertStation one) {
    var state = new StringJoiner(", ");
    String time = localTime(one, one.getTimeUs());
    if (!one.getValue().isEmpty()) {
      String from = " from " + localTime(one, one.getFromUs()) + " to ";
      state.add(value(one).strip() + (one.getFromUs() == 0 ? " at " : from) + time);
    }
    if (!one.getDetail().isEmpty()) {
      state.add(one.getDetail());
    }
    if (one.getValue().isEmpty() && one.getTimeUs() != 0) {
      state.add("last report " + time);
    }
    String id = URLEncoder.encode(one.getNetwork() + "/" + one.getStation(), UTF_8);
    return new Line(
        inert(label(one) + ": " + state),
        switch (one.getNetwork()) {
          case "" -> "";
          case StoppedDeliveries.NETWORK -> page("people");
          default -> page("station?station=" + id.replace("%2F", "/"));
        });
  }

  private String page(String fragment) {
    return site.replaceFirst("/+$", "") + "/#/" + fragment;
  }

  /**
   * In the unit of the rule, but hPa for Pa. A small value keeps two digits, so it never reads 0.
   */
  private static String value(AlertStation one) {
    String unit = one.getUnit();
    if (unit.isEmpty() || !one.getValue().matches(NUMBER)) {
      return one.getValue();
    }
    var number = new BigDecimal(one.getValue());
    double value = number.doubleValue();
    if (Math.abs(value) < 1) {
      number = number.round(new MathContext(2)).stripTrailingZeros();
      return number.toPlainString() + " " + UnitSymbols.of(unit);
    }
    return unit.equals("Pa") ? Wording.rounded(value / 100, "hPa") : Wording.rounded(value, unit);
  }

  private static String localTime(AlertStation one, long micros) {
    ZoneId zone = ZoneId.of(one.getZone().matches("Z?") ? "UTC" : one.getZone());
    return LOCAL.format(Instant.ofEpochSecond(MICROSECONDS.toSeconds(micros)).atZone(zone));
  }

  private static String label(AlertStation one) {
    if (one.getNetwork().isEmpty()) {
      return inert("cluster " + one.getCluster());
    }
    if (one.getNetwork().equals(StoppedDeliveries.NETWORK)) {
      return "delivery " + one.getStation();
    }
    String id = one.getNetwork() + "/" + one.getStation();
    boolean named = one.getCluster().equals(QualifiedName.owner(one.getNetwork()));
    String at = one.getCluster().isEmpty() || named ? "" : " at " + one.getCluster();
    return inert((one.getName().isEmpty() ? id : id + " (" + one.getName() + ")") + at);
  }

  /**
   * Users' text as one bounded line in which no chat service finds a mention or a disguised link.
   */
  static String inert(String text) {
    String line =
        text.replaceAll("[\\s\\p{C}\\p{Z}]+", " ")
            .replaceAll("<(?=[!@#a-zA-Z])|(?<!\\p{Alnum})@(?=\\w)|](?=\\()", "$0 ");
    return line.replaceFirst("^(.{" + LINE_CHARS_MAX + "}).+", "$1…").strip();
  }

  JsonObject json(AlertMessage message) {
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
                  value.matches(NUMBER) ? new BigDecimal(value) : value.isEmpty() ? null : value)
              .put("unit", one.getUnit())
              .put("detail", one.getDetail()));
      if (!one.getCluster().isEmpty()) {
        stations.getJsonObject(stations.size() - 1).put("cluster", one.getCluster());
      }
    }
    return new JsonObject()
        .put("id", message.getId())
        .put("text", text(message))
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

  static String time(long micros) {
    return Timestamps.format(micros - Math.floorMod(micros, 1_000_000L));
  }
}
