package org.mesohub.cli.station;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationInfo;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and the work of {@code station show}. */
final class ShowOptions {
  @Mixin StationArguments station = new StationArguments();
  @Mixin RecordList.Options output = new RecordList.Options();
  @Mixin ConnectionOptions connection = new ConnectionOptions();
  @Mixin ScopeOption scope = new ScopeOption();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Time zone of the times shown: UTC (the default), America/Denver, -07:00.")
  String zone = "";

  int run(Console console) {
    List<StationKey> keys = station.some();
    long commit = output.past.resolve(console, connection, zone, false);
    var list = new RecordList(TimeArgument.zone(zone));
    try (NodeClient client = connection.connect(console)) {
      KnownStation.Found found =
          commit == 0
              ? KnownStation.find(client, keys, scope.value())
              : new KnownStation.Found(
                  List.copyOf(KnownStation.asOf(client, keys, commit).values()), List.of());
      var request =
          ListEditsRequest.newBuilder().addAllKinds(Change.Rule.KINDS).setAsOfCommit(commit);
      keys.forEach(key -> request.addStations(StationArguments.selector(key)));
      // A peer may have renamed a station for which this cluster has rules.
      for (KnownStation known : found.stations()) {
        known
            .history()
            .keys(known.key())
            .forEach(id -> request.addStations(id.network() + "/" + id.station()));
      }
      request.setScope(commit == 0 ? Scope.SCOPE_LOCAL : scope.value());
      List<StationEdit> rules = StationCalls.list(client, request.build());
      found.stations().forEach(known -> add(list, known));
      rules.forEach(list::add);

      List<StationKey> unknown = keys.stream().filter(key -> !isFound(key, found, rules)).toList();
      if (unknown.size() < keys.size()) {
        list.print(console, output);
      }
      for (StationKey key : unknown) {
        console.message(
            (commit == 0
                    ? "station '%s' is not known; see 'mesohub stations'"
                    : "no records had the id '%s' at that commit; see 'mesohub commits'")
                .formatted(StationArguments.selector(key)));
      }
      explain(console, found);
      StationCalls.unmarkedJoins(client, request.build()).forEach(console::message);
      int exit = PeerOutcomeText.tell(console, found.peers(), true);
      return unknown.isEmpty() || exit != ExitCode.OK
          ? exit
          : unknown.size() < keys.size() ? ExitCode.PARTIAL : ExitCode.REFUSED;
    }
  }

  private static boolean isFound(
      StationKey key, KnownStation.Found found, List<StationEdit> rules) {
    return rules.stream().anyMatch(rule -> key.hasId(rule.getStation()))
        || found.stations().stream()
            .filter(one ->
                key.network().isEmpty()
                    || key.network().equalsIgnoreCase(one.key().network())
                    || key.network().equals(QualifiedName.bare(one.key().network())))
            .flatMap(one -> one.history().keys(one.key()))
            .anyMatch(id -> key.hasId(id.station()));
  }

  private static void add(RecordList list, KnownStation known) {
    StationKey key = known.key();
    for (String id : known.history().formerIds()) {
      list.add(key, new Fact("former_id", "", id, TimeRange.ALL));
    }
    Fact.of(known.history()).forEach(fact -> list.add(key, fact));
    for (Edit note : known.history().notes()) {
      list.add(note.of(key), "");
    }
    if (known.hasRows()) {
      StationInfo rows = known.listed();
      list.add(
          key,
          new Fact(
              "rows", "", "first and last", new TimeRange(rows.getFirstUs(), rows.getLastUs())));
    }
  }

  private static void explain(Console console, KnownStation.Found found) {
    for (KnownStation known : found.stations()) {
      if (known.hasOwnCoordinates() && known.positions(List.of()).followsMoves()) {
        console.message(
            "%s has rows with their own coordinates; its moves replace those that they repeat, except with --raw"
                .formatted(known.key()));
      } else if (known.hasOwnCoordinates()) {
        StationInfo rows = known.listed();
        console.message(
            "%s has rows with their own coordinates, which take precedence over its records; the latest are %s"
                .formatted(
                    known.key(),
                    Stream.of(rows.getLatitude(), rows.getLongitude(), rows.getElevationM())
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining(", "))));
      }
    }
    for (PeerOutcome peer : found.peers()) {
      if (peer.getState() == PeerOutcome.State.OK && peer.getRows() > 0) {
        console.message(
            "flags and adjustments that only cluster %s has are not listed; list them there"
                .formatted(peer.getCluster()));
      }
    }
  }
}
