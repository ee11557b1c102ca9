package org.mesohub.cli.station;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.station.Edit;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The stations that a command is about: its first argument, or {@code --station}. */
final class StationArguments {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "STATION",
      description = "KSLC, or 1/KSLC with its network.")
  @Nullable String first;

  @Option(
      names = {"--station", "-s"},
      paramLabel = "ID",
      split = ",",
      description =
          "The station, in place of the argument; flag, adjust, approve and show take several.")
  List<String> named = new ArrayList<>();

  @Option(
      names = {"--network", "-n"},
      paramLabel = "ID",
      description = "Its network; needed only for a new station, or if several have its id.")
  String network = "";

  /**
   * The argument after the station, which is the first if {@code --station} names that.
   *
   * @param second the second argument
   */
  @Nullable String operand(@Nullable String second) {
    if (second != null || named.isEmpty()) {
      return second;
    }
    String only = first;
    first = null;
    return only;
  }

  /** Possibly none. A network that was not given is empty. */
  List<StationKey> any() {
    if (first != null && !named.isEmpty()) {
      throw CliException.usage(
          "unexpected argument '%s': --station names the station; quote a value that has blanks"
              .formatted(first));
    }
    return (first == null ? named : List.of(first.split(",", -1)))
        .stream().map(this::key).distinct().toList();
  }

  List<StationKey> some() {
    List<StationKey> keys = any();
    if (keys.isEmpty()) {
      throw CliException.usage("no station given; name one, as in --station campus/ROOF");
    }
    return keys;
  }

  StationKey one() {
    List<StationKey> keys = some();
    if (keys.size() > 1) {
      throw CliException.usage(
          "--station: this command takes one station; put a station list to change several");
    }
    return keys.get(0);
  }

  StationKey key(String text) {
    StationSelector given = StationSelector.parse(text);
    if (given.station().isBlank()) {
      throw CliException.usage("station '" + text + "' has no id; write it as ID or NETWORK/ID");
    }
    if (!network.isEmpty() && !given.network().isEmpty() && !given.network().equals(network)) {
      throw CliException.usage(
          "station '%s' is not in --network %s; remove one of the networks"
              .formatted(text, network));
    }
    return new StationKey(network.isEmpty() ? given.network() : network, given.station());
  }

  /** A key as a selection names it. */
  static String selector(StationKey key) {
    return key.network().isEmpty() && !key.station().contains("/")
        ? key.station()
        : key.network() + "/" + key.station();
  }

  /** Refuses an id without a network that has selected the edits of several stations. */
  static void requireOneNetwork(StationKey key, List<Edit> edits) {
    if (edits.stream().map(edit -> edit.station().network()).distinct().count() > 1) {
      throw CliException.usage(
          "several networks have a station '%s'; add --network".formatted(key.station()));
    }
  }
}
