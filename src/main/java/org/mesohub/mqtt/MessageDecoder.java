package org.mesohub.mqtt;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.config.MqttSettings.Subscription;
import org.mesohub.format.FormatException;
import org.mesohub.format.JsonMessage;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;
import org.mesohub.format.profile.Profiles;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/** Reads each message on its own, by the first subscription that matches its topic. Immutable. */
final class MessageDecoder {
  static final int PAYLOAD_BYTES_MAX = 1 << 20;

  private static final int BATCH_ROWS = 256;

  /** The readers' messages name the options of {@code put}. */
  private static final Pattern OPTION =
      Pattern.compile("(?:pass it as|pass|put it with a) --(zone|station|mapping)");

  /** A suggested mapping must not give one topic's station to all. */
  private static final Pattern DRAFT_STATION = Pattern.compile("(?m)^station : [^?\\n].*$");

  private record Wanted(Pattern ids, String storedAs) {}

  private record Route(Subscription subscription, List<Wanted> stations) {}

  private final List<Route> routes;
  private final Profiles profiles;

  MessageDecoder(List<Subscription> subscriptions, Profiles profiles) {
    this.routes =
        subscriptions.stream().map(one -> new Route(one, wanted(one.stations()))).toList();
    this.profiles = profiles;
  }

  private static List<Wanted> wanted(Map<String, String> stations) {
    List<Wanted> wanted = new ArrayList<>();
    stations.forEach(
        (ids, storedAs) -> {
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

  /** Never throws: a failure is the message's fault. */
  Decoded decode(ReceivedMessage message) {
    Route route =
        routes.stream()
            .filter(one -> matches(one.subscription().topic(), message.topic()))
            .findFirst()
            .orElse(null);
    var decoded = new Decoded(message, route == null ? null : route.subscription());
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
            message.arrivalMicros(),
            subscription.zone(),
            subscription.mapping(),
            true,
            ReadSettings.NONE.withStation(station));
    // Stations are selected by batch.
    int batchRows = route.stations().isEmpty() ? BATCH_ROWS : 1;
    ReaderOptions options =
        new ReaderOptions(batchRows, subscription.network())
            .withProfiles(profiles.select(subscription.format()))
            .withHints(hints);
    decoded.usesArrival = JsonMessage.read(message.payload(), options, decoded);
    if (decoded.usesArrival && message.isRetained()) {
      decoded.rows.clear();
    }
    if (!station.isEmpty()) {
      decoded.rows.forEach(batch -> checkStation(batch, station));
    }
    if (!route.stations().isEmpty()) {
      select(route.stations(), decoded);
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
      if (!key.station().equals(expected)) {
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
        .filter(one -> one.ids().matcher(id).matches())
        .map(one -> one.storedAs().isEmpty() ? id : one.storedAs())
        .findFirst()
        .orElse(null);
  }
}
