package org.mesohub.cli.read;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.option.BboxArgument;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.NoticeLines;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.option.ScopeOption;
import org.mesohub.cli.option.SearchOption;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.StaleOption;
import org.mesohub.cli.option.StationOptions;
import org.mesohub.cli.option.ZoneOption;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.grpc.ListCodec;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Period;
import org.mesohub.proto.v1.Circle;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.proto.v1.StationPlace;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.StationPositions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists stations. */
@Command(
    name = "stations",
    description =
        "List stations that have rows or appear in a stored station list, with position, period"
            + " of record, row count and metadata.")
public final class StationsCommand extends ClientCommand {
  @Mixin FormulaGuardOption guard = new FormulaGuardOption();
  @Mixin OutputOption output = new OutputOption();
  @Mixin StaleOption stale = new StaleOption();
  @Mixin ScopeOption scope = new ScopeOption();

  @Mixin StationOptions selected = new StationOptions();
  @Mixin SearchOption search = new SearchOption();
  @Mixin ZoneOption zone = new ZoneOption(ZoneOption.Use.COMMON);

  @Option(
      names = "--bbox",
      paramLabel = "W,S,E,N",
      description = "Only stations in this bounding box, in degrees.")
  @Nullable String bbox;

  @Option(
      names = "--near",
      paramLabel = "LAT,LON,KM",
      description = "Only stations within this many kilometres of a point.")
  @Nullable String near;

  @Option(
      names = "--state",
      paramLabel = "ID",
      split = ",",
      description = "Only stations in these states.")
  List<String> states = new ArrayList<>();

  @Option(
      names = "--country",
      paramLabel = "ID",
      split = ",",
      description = "Only stations in these countries.")
  List<String> countries = new ArrayList<>();

  @Option(
      names = {"--var", "-v"},
      paramLabel = "NAME",
      split = ",",
      description = "Only stations with values for all of these variables.")
  List<String> variables = new ArrayList<>();

  @Option(
      names = "--unplaced",
      description =
          "Only stations that have rows but no coordinates. Fill in latitude and longitude in the"
              + " csv output and put it as a station list.")
  boolean unplaced;

  @Option(
      names = "--moves",
      description = "Show each station's position history instead of its metadata.")
  boolean moves;

  @Option(
      names = {"--attribute", "--attr"},
      paramLabel = "NAME",
      split = ",",
      description = "Add a column with the present value of each of these attributes.")
  List<String> attributes = new ArrayList<>();

  public StationsCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    var request = StationCalls.stations(selected.selection());
    request
        .addAllStates(states)
        .addAllCountries(countries)
        .setName(search.words)
        .addAllVariables(variables)
        .setUnplaced(unplaced);
    if (near != null) {
      request.setNear(circle(near));
    }
    if (bbox != null) {
      request.setBbox(BboxArgument.parse(bbox));
    }
    request.setMaxStalenessMs(stale.millis()).setScope(scope.value());
    OutputFormat format = output.format(console);
    String heading =
        moves
            ? "network,station,since:time,latitude:number,longitude:number"
            : "network,station,latitude:number,longitude:number,elevation_m:number,first:time,"
                + "last:time,rows:number,name,state,country,source,variables,time_zone"
                + attributes.stream()
                    .map(name -> "," + name.replace(':', '_'))
                    .collect(Collectors.joining());
    try (NodeClient client = connection.connect(console)) {
      ZoneId shown =
          zone.needsStations()
              ? zone.common(client, request.build(), TimeRange.ALL, 0)
              : zone.fixed();
      var listing = new ListOutput(format, heading, shown);
      listing.prefer(
          Stream.concat(
                  Stream.of("network", "station", "name", "first", "last"), attributes.stream())
              .toArray(String[]::new));
      try {
        return list(client, request.build(), listing);
      } catch (CallException e) {
        if (!e.status().equals("DATA_LOSS")) {
          throw e;
        }
        return listReadable(client, request.setSkipDamaged(true).build(), listing);
      }
    }
  }

  private int listReadable(NodeClient client, StationsRequest request, ListOutput listing) {
    try {
      return list(client, request, listing);
    } catch (CallException e) {
      if (!e.status().equals("DATA_LOSS")) {
        throw e;
      }
      output.write(console, listing, guard.value());
      console.message(
          "INCOMPLETE: only intact chunks of this cluster are listed; " + e.getMessage());
      return ExitCode.PARTIAL;
    }
  }

  private int list(NodeClient client, StationsRequest request, ListOutput listing) {
    try (var answer = ResponseReader.open(client, ObservationServiceGrpcClient.Stations, request)) {
      List<PeerOutcome> peers = List.of();
      var notices = new ArrayList<Notice>();
      var changes = new StationChanges();
      for (StationsResponse some = answer.next(); some != null; some = answer.next()) {
        some.getStationsList().forEach(station -> add(listing, station));
        some.getStationsList().forEach(changes::add);
        peers = some.getPeersList();
        notices.addAll(NoticeCodec.read(some.getTypedNoticesList()));
      }
      output.write(console, listing, guard.value());
      if (!moves) {
        changes.notices().forEach(console::message);
      }
      new NoticeLines(console, false).print(notices);
      if (listing.isEmpty() && notices.isEmpty() && !PeerOutcomeText.isIncomplete(peers)) {
        console.message("no stored station matches");
      }
      return PeerOutcomeText.tell(console, peers, true);
    }
  }

  private static String[] cells(StationInfo s, boolean isTable) {
    return new String[] {
      s.getStation().getNetwork(),
      s.getStation().getId(),
      s.getLatitude(),
      s.getLongitude(),
      s.getElevationM(),
      s.getRows() == 0 ? "" : Timestamps.format(s.getFirstUs()),
      s.getRows() == 0 ? "" : Timestamps.format(s.getLastUs()),
      Long.toString(s.getRows()),
      s.getName(),
      s.getState(),
      s.getCountry(),
      s.getSource(),
      isTable
          ? s.getVariablesList().stream().map(Wording::label).collect(Collectors.joining(", "))
          : String.join(" ", s.getVariablesList()),
      s.getTimeZone()
    };
  }

  private void add(ListOutput listing, StationInfo station) {
    var info = ListCodec.station(station);
    if (!moves) {
      Map<String, String> present = Groups.attributes(info.history(), SelectionOptions.nowMicros());
      Stream<String> added =
          attributes.stream().map(name -> present.getOrDefault(Groups.fold(name), ""));
      listing.row(
          Stream.concat(Stream.of(cells(station, listing.isTable())), added)
              .toArray(String[]::new));
      return;
    }
    if (new StationPositions(info.history(), info.places()).followsMoves()) {
      addRecordedMoves(listing, station);
      return;
    }
    for (StationPlace place : station.getPlacesList()) {
      listing.row(
          station.getStation().getNetwork(),
          station.getStation().getId(),
          Timestamps.format(place.getSinceUs()),
          Double.toString(place.getLatitude()),
          Double.toString(place.getLongitude()));
    }
  }

  private static void addRecordedMoves(ListOutput listing, StationInfo station) {
    List<String> previous = List.of();
    for (Period period : StationTimelines.timeline(station).periods()) {
      List<String> site =
          List.of(
              period.description().get(Field.LATITUDE), period.description().get(Field.LONGITUDE));
      long since = period.range().fromMicros();
      if (period.hasPosition() && !site.equals(previous)) {
        listing.row(
            station.getStation().getNetwork(),
            station.getStation().getId(),
            since == TimeRange.TIME_MIN_MICROS ? "" : Timestamps.format(since),
            site.get(0),
            site.get(1));
      }
      previous = site;
    }
  }

  private static Circle circle(String text) {
    String[] parts = text.split(",");
    try {
      if (parts.length == 3) {
        return Circle.newBuilder()
            .setLatitude(Double.parseDouble(parts[0].strip()))
            .setLongitude(Double.parseDouble(parts[1].strip()))
            .setRadiusKm(Double.parseDouble(parts[2].strip()))
            .build();
      }
    } catch (NumberFormatException e) {
      // told below
    }
    throw CliException.usage(
        "--near " + text + ": expected latitude,longitude,kilometres: 40.77,-111.95,50");
  }
}
