package org.mesohub.api.config;

import static org.mesohub.api.config.EffectiveConfig.line;
import static org.mesohub.api.config.EffectiveConfig.quoted;
import static org.mesohub.api.config.EffectiveConfig.stated;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.api.config.MqttSettings.Broker;
import org.mesohub.api.config.MqttSettings.Subscription;
import org.mesohub.format.FormatException;
import org.mesohub.format.JsonMessage;
import org.mesohub.format.profile.Profiles;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeExpression;
import org.mesohub.support.tls.ClusterTrust;

/** Reads and renders the list {@code mqtt}. */
final class MqttReader {
  private static final int PORT = 1883;
  private static final int TLS_PORT = 8883;
  private static final int TEXT_CHARS_MAX = 4_096;
  private static final int TOPIC_CHARS_MAX = 256;

  private static final List<String> FORMATS = List.of("tts", "rtl_433", "weewx", "json");

  private static final Pattern URL_PARTS =
      Pattern.compile("(mqtts?)://([A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+])(:[0-9]{1,5})?/?");

  private record Url(boolean tls, HostPort address) {}

  /** A wrong one is not shown, because it may hold a password. */
  private static final ValueSyntax<Url> URL =
      new ValueSyntax<>(
          "mqtt://HOST[:PORT] or mqtts://HOST[:PORT]; user, password and topic have their own keys",
          MqttReader::url,
          true);

  private static final ValueSyntax<String> TEXT = ValueSyntax.text(TEXT_CHARS_MAX);
  private static final ValueSyntax<String> PASSWORD =
      new ValueSyntax<>(TEXT.expected(), TEXT.parse(), true);

  private static final ValueSyntax<String> TOPIC =
      new ValueSyntax<>(
          "a topic filter such as \"weather/+/up\", with + as a whole level and # as the last",
          text -> Optional.of(text).filter(MqttReader::isFilter));

  private static final ValueSyntax<String> STATION =
      new ValueSyntax<>(
          "a station id of at most " + StationKey.ID_BYTES_MAX + " bytes, without blanks",
          text ->
              Optional.of(text)
                  .filter(id -> id.matches("[^\\s\\p{Cntrl}]+") && !StationKey.isTooLong(id)));

  private static final ValueSyntax<ZoneId> ZONE =
      new ValueSyntax<>(
          "a time zone such as UTC, \"-07:00\" or America/Denver", TimeExpression::zone);

  private MqttReader() {}

  static MqttSettings read(Section root, Path folder) {
    List<Broker> brokers = new ArrayList<>();
    Set<String> sessions = new HashSet<>();
    ValueSyntax<String> formats =
        new ValueSyntax<>(
            "one of " + String.join(", ", FORMATS) + ", or a profile",
            name ->
                Optional.of(name)
                    .filter(any -> FORMATS.contains(name) || isProfile(name, root, folder)));
    for (Section item : root.sections("mqtt")) {
      broker(item, folder, formats)
          .ifPresent(broker -> {
            String client = broker.clientId().isEmpty() ? "" : "/" + broker.clientId();
            if (!sessions.add(client.isEmpty() ? broker.name() : broker.url() + client)) {
              item.problem(
                  "url",
                  "an earlier entry has the same session; expected one entry with several"
                      + " subscriptions, or another clientId");
            }
            brokers.add(broker);
          });
    }
    return new MqttSettings(List.copyOf(brokers));
  }

  /** Also true if the user's profiles cannot be read, which the node reports. */
  private static boolean isProfile(String name, Section root, Path folder) {
    Path own = root.optional("profiles", ValueSyntax.PATH);
    Profiles profiles = Profiles.SHIPPED;
    try (Stream<Path> files = own == null ? Stream.empty() : Files.list(folder.resolve(own))) {
      for (Path file : files.toList()) {
        String fileName = file.getFileName().toString();
        if (Profiles.isProfileFile(fileName)) {
          profiles = profiles.with(fileName, Files.readString(file));
        }
      }
    } catch (IOException | FormatException e) {
      return true;
    }
    return profiles.select(name).selectedProfile() != null;
  }

  private static Optional<Broker> broker(Section item, Path folder, ValueSyntax<String> formats) {
    Url url = item.optional("url", URL);
    item.require("url", "the broker, such as mqtt://localhost");
    String user = item.value("user", "", TEXT);
    String password = password(item, folder);
    if (!password.isEmpty() && user.isEmpty()) {
      item.problem("user", "absent; expected a user together with the password");
    }
    String authority = authority(item, folder);
    if (!authority.isEmpty() && url != null && !url.tls()) {
      item.problem("authority", "given, but the URL has no TLS; expected mqtts://");
    }
    String clientId = item.value("clientId", "", ValueSyntax.text(TOPIC_CHARS_MAX));
    List<Section> listed = item.sections("subscriptions");
    List<Subscription> subscriptions = new ArrayList<>();
    for (Section section : listed.isEmpty() ? List.of(item) : listed) {
      Subscription next = subscription(section, folder, formats);
      if (subscriptions.stream().anyMatch(earlier -> earlier.topic().equals(next.topic()))) {
        section.problem("topic", "given twice; keep one");
      }
      subscriptions.add(next);
    }
    listed.forEach(Section::end);
    item.end();
    return Optional.ofNullable(url)
        .map(to ->
            new Broker(
                to.tls(),
                to.address(),
                user,
                password,
                authority,
                clientId,
                List.copyOf(subscriptions)));
  }

  private static Subscription subscription(Section item, Path folder, ValueSyntax<String> formats) {
    String topic = item.value("topic", "", TOPIC);
    item.require("topic", "a topic filter");
    String network = item.value("network", "", ValueSyntax.ID);
    item.require("network", "the network of the stations");
    String station = item.value("station", "", STATION);
    int level = item.value("stationLevel", 0, ValueSyntax.integer(1, TOPIC_CHARS_MAX));
    if (level > 0 && !station.isEmpty()) {
      item.problem("stationLevel", "given together with station; expected one of the two");
    }
    List<String> levels = List.of(topic.split("/", -1));
    if (level > levels.size() && !topic.isEmpty() && !topic.endsWith("#")) {
      item.problem("stationLevel", "beyond the topic; expected 1 to " + levels.size());
    }
    return new Subscription(
        topic,
        item.value("qos", 1, ValueSyntax.integer(0, 1)),
        network,
        item.value("format", "", formats),
        mapping(item, folder),
        item.optional("zone", ZONE),
        station,
        level,
        stations(item));
  }

  private static Map<String, String> stations(Section item) {
    Map<String, String> stations = new LinkedHashMap<>();
    if (item.isList("stations")) {
      item.values("stations", STATION).forEach(id -> stations.put(id, ""));
    } else {
      stations.putAll(item.map("stations", STATION, STATION));
    }
    if (stations.isEmpty() && item.isWritten("stations")) {
      item.problem("stations", "empty; expected the wanted stations, or no such key for all");
    }
    return Collections.unmodifiableMap(stations);
  }

  private static String password(Section item, Path folder) {
    String inline = item.value("password", "", PASSWORD);
    Path file = item.optional("passwordFile", ValueSyntax.PATH);
    if (file == null) {
      return inline;
    }
    if (item.has("password")) {
      item.problem("passwordFile", "given together with password; expected one of the two");
    }
    return content(item, "passwordFile", folder.resolve(file)).strip();
  }

  private static String authority(Section item, Path folder) {
    String given = item.value("authority", "", ValueSyntax.text(Integer.MAX_VALUE));
    String pem =
        given.isEmpty() || ClusterTrust.isPem(given)
            ? given
            : content(item, "authority", folder.resolve(given));
    try {
      int first = Math.max(0, pem.indexOf("-----BEGIN "));
      if (!pem.isEmpty() && !ClusterTrust.isPem(pem.substring(first))) {
        item.problem("authority", given + " holds no certificate; expected a PEM file");
      } else if (!pem.isEmpty()) {
        new ClusterTrust("the broker", pem.substring(first), null).check();
      }
      return pem.substring(first);
    } catch (IllegalStateException e) {
      item.problem("authority", String.valueOf(e.getMessage()));
      return "";
    }
  }

  /** The key holds either the lines of a mapping or the path of their file. */
  private static String mapping(Section item, Path folder) {
    String given = item.value("mapping", "", ValueSyntax.text(Integer.MAX_VALUE));
    boolean isInline = given.isEmpty() || given.matches("(?s).*(?:[=\\n]| :).*");
    String text = isInline ? given : content(item, "mapping", folder.resolve(given));
    try {
      JsonMessage.checkMapping(text);
    } catch (FormatException e) {
      item.problem("mapping", String.valueOf(e.getMessage()));
    }
    return text;
  }

  private static String content(Section item, String key, Path file) {
    try {
      String text = Files.readString(file);
      if (text.isBlank()) {
        item.problem(key, file + " is empty; expected its content");
      }
      return text;
    } catch (IOException e) {
      item.problem(key, "cannot be read (" + e + "); expected a readable file");
      return "";
    }
  }

  private static Optional<Url> url(String text) {
    Matcher parts = URL_PARTS.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    boolean tls = parts.group(1).endsWith("s");
    String port = parts.group(3) == null ? ":" + (tls ? TLS_PORT : PORT) : parts.group(3);
    return HostPort.parse(parts.group(2) + port)
        .filter(address -> address.port() > 0)
        .map(address -> new Url(tls, address));
  }

  private static boolean isFilter(String text) {
    String[] levels = text.split("/", -1);
    for (int i = 0; i < levels.length; i++) {
      boolean isWildcard =
          levels[i].equals("+") || (levels[i].equals("#") && i == levels.length - 1);
      if (!isWildcard && !levels[i].matches("[^+#\\p{Cntrl}]*")) {
        return false;
      }
    }
    return !text.isEmpty() && text.length() <= TOPIC_CHARS_MAX && !text.startsWith("$share/");
  }

  static void render(StringBuilder out, MqttSettings settings) {
    out.append(settings.brokers().isEmpty() ? "mqtt: []\n" : "mqtt:\n");
    for (Broker broker : settings.brokers()) {
      line(out, 1, "- url", quoted(broker.url()));
      stated(out, 2, "user", broker.user());
      line(out, 2, "password", broker.password().isEmpty() ? "# none" : "# not shown");
      stated(out, 2, "authority", broker.authority());
      stated(out, 2, "clientId", broker.clientId());
      out.append("    subscriptions:\n");
      broker.subscriptions().forEach(subscription -> render(out, subscription));
    }
  }

  private static void render(StringBuilder out, Subscription subscription) {
    line(out, 3, "- topic", quoted(subscription.topic()));
    line(out, 4, "qos", subscription.qos());
    stated(out, 4, "network", subscription.network());
    stated(out, 4, "format", subscription.format());
    stated(out, 4, "mapping", subscription.mapping());
    stated(out, 4, "zone", subscription.zone() == null ? "" : subscription.zone().getId());
    stated(out, 4, "station", subscription.station());
    if (subscription.stationLevel() > 0) {
      line(out, 4, "stationLevel", subscription.stationLevel());
    }
    if (subscription.stations().containsValue("")) {
      line(out, 4, "stations", EffectiveConfig.list(subscription.stations().keySet()));
    } else if (!subscription.stations().isEmpty()) {
      EffectiveConfig.map(out, 4, "stations", subscription.stations());
    }
  }
}
