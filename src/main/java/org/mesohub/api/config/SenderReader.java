package org.mesohub.api.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;

/** Reads and renders the section {@code senders}. */
final class SenderReader {
  private static final ValueSyntax<HostPort> LISTEN =
      new ValueSyntax<>("host:port, such as 0.0.0.0:8090", HostPort::parse);

  /** Consoles do not encode their URLs reliably, so a key has no character that would end it. */
  private static final ValueSyntax<String> KEY =
      new ValueSyntax<>(
          "8 to 128 visible ASCII characters other than & ? / = % #",
          text -> Optional.of(text).filter(key -> key.matches("[!-~&&[^&?/=%#]]{8,128}")), true);

  private static final ValueSyntax<String> ID =
      new ValueSyntax<>(
          "1 to " + StationKey.ID_BYTES_MAX + " bytes of letters, digits, or . _ - / +",
          text -> ValueSyntax.ID.parse().apply(text).filter(id -> !StationKey.isTooLong(id)));

  private static final ValueSyntax<String> TAGS =
      ValueSyntax.matching(
          "the name of a tag, or several, as in 'station | id + channel'",
          "[\\w.-]+( *[|+] *[\\w.-]+){0,15}");

  private SenderReader() {}

  static SenderSettings read(Section root, Path folder) {
    Section senders = root.section("senders");
    HostPort listen = senders.optional("listen", LISTEN);
    List<SenderSettings.Console> consoles = consoles(senders, folder);
    if (!consoles.isEmpty() && !senders.has("listen")) {
      senders.problem(
          "listen", "absent, so no station could send; expected host:port, such as 0.0.0.0:8090");
    }
    Section influx = senders.section("influx");
    String tag = influx.value("stationTag", SenderSettings.NONE.stationTag(), TAGS);
    influx.end();
    senders.end();
    return new SenderSettings(listen, consoles, tag);
  }

  private static List<SenderSettings.Console> consoles(Section senders, Path folder) {
    List<SenderSettings.Console> consoles = new ArrayList<>();
    Map<String, StationKey> byKey = new HashMap<>();
    for (Section item : senders.sections("stations")) {
      String network = id(item, "network");
      String station = id(item, "station");
      String key = key(item, folder);
      item.end();
      if (network != null && station != null && key != null) {
        var console = new SenderSettings.Console(new StationKey(network, station), key);
        StationKey other = byKey.putIfAbsent(key, console.station());
        if (other != null) {
          item.problem(
              item.has("key") ? "key" : "keyFile",
              "already the key of " + other + "; expected a different key for each entry");
        }
        consoles.add(console);
      }
    }
    return List.copyOf(consoles);
  }

  private static @Nullable String id(Section item, String name) {
    item.require(name, "the id of the " + name + " that the key writes");
    return item.optional(name, ID);
  }

  private static @Nullable String key(Section item, Path folder) {
    String inline = item.optional("key", KEY);
    Path file = item.optional("keyFile", ValueSyntax.PATH);
    if (item.has("key") == item.has("keyFile")) {
      item.problem("key", "expected exactly one of key and keyFile");
      return null;
    }
    if (file == null) {
      return inline;
    }
    try {
      Optional<String> key = KEY.parse().apply(Files.readString(folder.resolve(file)).strip());
      if (key.isEmpty()) {
        item.problem("keyFile", "the file does not hold a key; expected " + KEY.expected());
      }
      return key.orElse(null);
    } catch (IOException e) {
      String cause = e.getClass().getSimpleName(); // its message has the name, which may be the key
      item.problem("keyFile", "cannot be read (" + cause + "); expected a readable file");
      return null;
    }
  }

  /**
   * Hides what a problem quotes of {@code senders.stations}. A slip such as {@code key:KEY} makes a
   * key a name or another value; no valid name is as long as a key.
   */
  static ConfigProblem withoutKey(ConfigProblem problem) {
    return !problem.key().startsWith("senders.stations")
        ? problem
        : new ConfigProblem(
            problem.line(),
            problem.key().replaceFirst("(?s)]\\..{8,}", "].(name not shown)"),
            problem.message().replaceFirst("(?s)^'.*'; ", "a value that is not shown; "));
  }

  static void render(StringBuilder out, SenderSettings settings) {
    HostPort listen = settings.listen();
    out.append("senders:\n");
    EffectiveConfig.line(
        out, 1, "listen", EffectiveConfig.quotedOr(listen, "# no listener for consoles"));
    out.append("  stations:").append(settings.consoles().isEmpty() ? " []\n" : "\n");
    for (SenderSettings.Console console : settings.consoles()) {
      StationKey station = console.station();
      EffectiveConfig.line(out, 2, "- network", EffectiveConfig.quoted(station.network()));
      EffectiveConfig.line(out, 3, "station", EffectiveConfig.quoted(station.station()));
      EffectiveConfig.line(out, 3, "key", "# not shown");
    }
    out.append("  influx:\n");
    EffectiveConfig.line(out, 2, "stationTag", EffectiveConfig.quoted(settings.stationTag()));
  }
}
