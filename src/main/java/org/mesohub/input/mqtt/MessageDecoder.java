package org.mesohub.input.mqtt;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.config.MqttSettings.Subscription;
import org.mesohub.format.Answers;
import org.mesohub.format.ConsoleReport;
import org.mesohub.format.FormatException;
import org.mesohub.format.JsonMessage;
import org.mesohub.format.ReadField;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;
import org.mesohub.format.profile.Profiles;
import org.mesohub.observation.ClockReading;
import org.mesohub.observation.Column;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.storage.store.StoreException;

/** Reads each message on its own, by the first subscription that matches its topic. Thread-safe. */
final class MessageDecoder {
  static final int PAYLOAD_BYTES_MAX = 1 << 20;

  private static final int BATCH_ROWS = 256;

  /** The readers' messages name the options of {@code put}. */
  private static final Pattern OPTION =
      Pattern.compile("(?:pass it as|pass|put it with a) --(zone|station|mapping)");

  /** A suggested mapping must not give one topic's station to all. */
  private static final Pattern DRAFT_STATION = Pattern.compile("(?m)^station : [^?\\n].*$");

  private static final Pattern CONSOLE_FORM =
      Pattern.compile("(?:\\w+=.*&)?(?:PASSKEY|PASSWORD|stationtype|dateutc|tempf)=");

  /** An older time may be that of a clock that was never set, or an uptime in milliseconds. */
  private static final long PLAUSIBLE_AGE_MICROS = TimeUnit.DAYS.toMicros(365);

  private record Wanted(Pattern ids, String storedAs) {}

  private record Route(Subscription subscription, List<Wanted> stations, Set<String> matched) {}

  private final List<Route> routes;
  private final Profiles profiles;
  private final Answers answers;

  MessageDecoder(List<Subscription> subscriptions, Profiles profiles, Answers answers) {
    this.routes =
        subscriptions.stream()
            .map(one -> new Route(one, wanted(one.stations()), ConcurrentHashMap.newKeySet()))
            .toList();
    this.profiles = profiles;
    this.answers = answers;
  }

  private static List<Wanted> wanted(Map<String, String> stations) {
    List<Wanted> wanted = new ArrayList<>();
    stations.forEach((ids, storedAs) -> {
      String pattern =
          Stream.of(ids.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
      wanted.add(new Wanted(Pattern.compile(pattern), storedAs));
    });
    return wanted;
  }

  /** Whether a topic filter matches a topic, by section 4.7 of MQTT 3.1.1. */
  static boolean matches(String filter, String topic) {
    String[] wanted = filter.split("/", -1);
    String[] levels = topic.split("/", -1);
    if (topic.startsWith("$") && !filter.startsWith("$")) {
      return false;
    }
    for (int i = 0; i < wanted.length; i++) {
      if (wanted[i].equals("#")) {
        return true;
      }
      if (i == levels.length || !(wanted[i].equals("+") || wanted[i].equals(levels[i]))) {
        return false;
      }
    }
    return wanted.length == levels.length;
  }

  /** Throws only the node's own failures: any other is the message's fault. */
  Decoded decode(ReceivedMessage message) {
    Route route =
        routes.stream()
            .filter(one -> matches(one.subscription().topic(), message.topic()))
            .findFirst()
            .orElse(null);
    var decoded = new Decoded(message, route == null ? null : route.subscription());
    decoded.version = answers.records().version();
    // An empty payload clears a retained message.
    if (route != null && message.payload().length > 0) {
      try {
        read(route, decoded);
      } catch (FormatException e) {
        String cause =
            DRAFT_STATION
                .matcher(String.valueOf(e.getMessage()))
                .replaceFirst("")
                .strip()
                .replaceAll("\\s*\n\\s*", " | ");
        decoded.fail(OPTION.matcher(cause).replaceAll("set the subscription's $1"));
      } catch (StoreException | ApiException e) {
        throw e;
      } catch (RuntimeException e) {
        decoded.fail(e.toString());
      }
    }
    return decoded;
  }

  private void read(Route route, Decoded decoded) {
    ReceivedMessage message = decoded.message;
    Subscription subscription = route.subscription();
    if (message.payload().length > PAYLOAD_BYTES_MAX) {
      throw new FormatException("the payload is longer than 1 MiB; send it with 'mesohub put'", 0);
    }
    String station = station(subscription, message.topic());
    var hints =
        new SourceHints(
            "",
            null,
            message.clock().bestMicros(),
            subscription.zone(),
            subscription.mapping(),
            true,
            ReadSettings.NONE.withStation(station));
    // Stations and replayed rows are selected by batch.
    int batchRows = route.stations().isEmpty() && !message.isRetained() ? BATCH_ROWS : 1;
    ReaderOptions options =
        new ReaderOptions(batchRows, subscription.network())
            .withProfiles(profiles.select(subscription.format()))
            .withAnswers(byStoredId(route).withMode(Answers.Mode.MESSAGE))
            .withHints(hints);
    String text = new String(message.payload(), StandardCharsets.ISO_8859_1).strip();
    Map<String, String> console =
        CONSOLE_FORM.matcher(text).lookingAt()
            ? formFields(text)
            : consoleMembers(text, subscription, station);
    if (!console.isEmpty()) {
      readConsole(console, subscription, station, decoded);
    } else {
      decoded.usesArrival = JsonMessage.read(message.payload(), options, route.matched(), decoded);
      if (!text.startsWith("[")) {
        replaceUnsetClock(decoded);
      }
    }
    if (!station.isEmpty()) {
      decoded.rows.forEach(batch -> checkStation(batch, station));
      decoded.sentIds.put(station, "");
    }
    if (!route.stations().isEmpty()) {
      select(route.stations(), decoded);
    }
    if (decoded.usesArrival && message.clock().isBehind() && !decoded.rows.isEmpty()) {
      decoded.warnings.clear();
      decoded.fail(ClockReading.NO_TIME);
    }
    if (decoded.usesArrival && message.isRetained() && !decoded.rows.isEmpty()) {
      decoded.rows.clear();
      decoded.warnings.clear();
      decoded.warn("a retained message is not stored, because its age is unknown; send a time");
    }
  }

  /** Looks for a station's series under the id that the subscription gives it. */
  private Answers byStoredId(Route route) {
    return answers.withStored((sent, column) -> {
      String id = sent.station().isEmpty() ? null : storedId(route.stations(), sent.station());
      return answers.isStored(sent.network(), id == null ? sent.station() : id, column);
    });
  }

  private static Map<String, String> formFields(String form) {
    Map<String, String> fields = new HashMap<>();
    for (String pair : form.replaceAll("%(?!\\p{XDigit}{2})", "%25").split("&", -1)) {
      String[] parts = URLDecoder.decode(pair, StandardCharsets.UTF_8).split("=", 2);
      fields.putIfAbsent(parts[0], parts.length == 2 ? parts[1].strip() : "");
    }
    return fields;
  }

  /** A console's report as JSON; empty for other payloads, and where it is read by its keys. */
  private Map<String, String> consoleMembers(
      String json, Subscription subscription, String station) {
    if (!json.contains("\"stationtype\"")
        || station.isEmpty()
        || !subscription.mapping().isEmpty()
        || !subscription.format().isEmpty()
        || answers.isStored(subscription.network(), station, Column.text("stationtype"))) {
      return Map.of();
    }
    Map<String, String> fields = new HashMap<>();
    try {
      new JsonObject(json)
          .getMap()
          .forEach((name, value) -> fields.put(name, Objects.toString(value, "").strip()));
    } catch (DecodeException notOneObject) {
      return Map.of();
    }
    return fields.containsKey("dateutc") && !fields.containsKey("station") ? fields : Map.of();
  }

  private void readConsole(
      Map<String, String> fields, Subscription subscription, String station, Decoded decoded) {
    if (station.isEmpty()) {
      throw new FormatException(
          "a console's report names no station; set the subscription's station or stationLevel", 0);
    }
    if (!subscription.mapping().isEmpty()) {
      decoded.warn("the mapping does not apply to a console's report");
    }
    var key = new StationKey(subscription.network(), station);
    ConsoleReport report =
        ConsoleReport.read(fields, key, decoded.message.clock(), answers.records());
    decoded.usesArrival = report.usesArrival();
    if (report.hasWrongClock()) {
      decoded.wrongClock();
    }
    if (!report.row().columns().isEmpty()) {
      report.meanings().fields().stream()
          .collect(Collectors.groupingBy(FieldMeaning::column))
          .values()
          .forEach(one -> decoded.reads(ReadField.of(one)));
      decoded.batch(report.row());
    }
  }

  private static void replaceUnsetClock(Decoded decoded) {
    if (decoded.rows.size() != 1 || decoded.rows.get(0).rows() != 1) {
      return;
    }
    long[] times = decoded.rows.get(0).timeMicros();
    long arrival = decoded.message.arrivalMicros();
    String time = Timestamps.format(times[0]);
    // The rows of an archive of 1970 are at whole minutes.
    if (time.matches("(1970|1969-12-31).*") && times[0] % 60_000_000 != 0) {
      times[0] = arrival;
      decoded.wrongClock();
    } else if (times[0] < arrival - PLAUSIBLE_AGE_MICROS
        || (times[0] >= arrival && !decoded.message.clock().isPlausible(times[0]))) {
      decoded.warn("a message is stored at its time " + time + "; check the sender's clock");
    }
  }

  private static String station(Subscription subscription, String topic) {
    int level = subscription.stationLevel();
    if (level == 0) {
      return subscription.station();
    }
    String[] levels = topic.split("/", -1);
    if (level > levels.length || levels[level - 1].isBlank()) {
      throw new FormatException(
          "the topic has no level "
              + level
              + " for the station; correct stationLevel or the filter",
          0);
    }
    return levels[level - 1].strip().replace(' ', '_');
  }

  private static void checkStation(ObservationBatch batch, String expected) {
    for (StationKey key : batch.stations()) {
      if (!key.hasId(expected)) {
        throw new FormatException(
            "the payload names the station %1$s, but the subscription names %2$s; to rename it, use 'stations: {%1$s: %2$s}' instead"
                .formatted(key.station(), expected),
            0);
      }
    }
  }

  private static void select(List<Wanted> wanted, Decoded decoded) {
    List<ObservationBatch> all = List.copyOf(decoded.rows);
    decoded.rows.clear();
    for (ObservationBatch row : all) {
      StationKey key = row.stationAt(0);
      String id = storedId(wanted, key.station());
      if (id == null) {
        decoded.unlisted.add(key.station());
      } else {
        decoded.sentIds.put(id, key.station());
        decoded.rows.add(
            new ObservationBatch(
                1,
                List.of(new StationKey(key.network(), id)),
                new int[1],
                row.timeMicros(),
                row.columns()));
      }
    }
    if (decoded.rows.isEmpty()) {
      decoded.warnings.clear();
    }
  }

  private static @Nullable String storedId(List<Wanted> wanted, String id) {
    return wanted.stream()
        .filter(one -> StationKey.unicodeForms(id).stream().anyMatch(one.ids().asMatchPredicate()))
        .map(one -> one.storedAs().isEmpty() ? id : one.storedAs())
        .findFirst()
        .orElse(null);
  }
}
