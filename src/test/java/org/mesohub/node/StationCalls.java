package org.mesohub.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.vertx.grpc.common.ServiceMethod;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mesohub.api.StationEdits;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.CommitInfo;
import org.mesohub.proto.v1.CommitsRequest;
import org.mesohub.proto.v1.EditRequest;
import org.mesohub.proto.v1.EditResponse;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.RevertRequest;
import org.mesohub.proto.v1.RevertResponse;
import org.mesohub.proto.v1.ShowRequest;
import org.mesohub.proto.v1.ShowResponse;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.proto.v1.StationPeriod;
import org.mesohub.proto.v1.StationServiceGrpcClient;
import org.mesohub.proto.v1.StationsRequest;

/** The calls that concern station records. Requests are in the text format of protobuf. */
public record StationCalls(NodeFixture node, String token) {
  public StationCalls(NodeFixture node) {
    this(node, "");
  }

  /** A flag on the air temperature of all times, of {@code ID} or {@code NETWORK/ID}. */
  public static String flag(String station, String grade) {
    int slash = station.indexOf('/');
    return "network: '%s' station: '%s' reason: 'test' flag {variable: 'air_temperature' grade: %s}"
        .formatted(station.substring(0, Math.max(0, slash)), station.substring(slash + 1), grade);
  }

  /** Lines for {@link #list} that need a page: the stations S0 to S999. */
  public static String longList(String network, String name) {
    return IntStream.range(0, 1_000)
        .mapToObj(i -> "%s,S%d,%s,40.%d,-111\n".formatted(network, i, name, i))
        .collect(Collectors.joining());
  }

  /** Puts lines of network, station, name, latitude and longitude. */
  public PutResponse list(String source, String lines) {
    String file = "network,station,name,latitude,longitude\n" + lines;
    return call(
            ObservationServiceGrpcClient.Put,
            List.of(
                PutRequest.newBuilder().setHeader(PutHeader.newBuilder().setSource(source)).build(),
                PutRequest.newBuilder().setData(ByteString.copyFromUtf8(file)).build()))
        .get(0);
  }

  public EditResponse edit(String... edits) {
    return edit(false, edits);
  }

  public EditResponse edit(boolean dryRun, String... edits) {
    var request = EditRequest.newBuilder().setDryRun(dryRun);
    for (String edit : edits) {
      request.addEdits(parse(edit, StationEdit.class));
    }
    return call(StationServiceGrpcClient.Edit, List.of(request.build())).get(0);
  }

  public EditResponse send(String request) {
    return call(StationServiceGrpcClient.Edit, List.of(parse(request, EditRequest.class))).get(0);
  }

  public List<StationEdit> edits(String request) {
    return call(StationServiceGrpcClient.ListEdits, List.of(parse(request, ListEditsRequest.class)))
        .stream()
        .flatMap(response -> response.getEditsList().stream())
        .toList();
  }

  public List<ShowResponse.Entry> show(String request) {
    return call(StationServiceGrpcClient.Show, List.of(parse(request, ShowRequest.class)))
        .get(0)
        .getStationsList();
  }

  /** Empty for a station without records. */
  public List<StationPeriod> periods(String station) {
    return show("stations: '" + station + "'").stream()
        .flatMap(entry -> entry.getHistory().getPeriodsList().stream())
        .toList();
  }

  /** The name in each period. */
  public List<String> names(String station) {
    return periods(station).stream().map(period -> period.getFields().getName()).toList();
  }

  public RevertResponse revert(String request) {
    return call(ObservationServiceGrpcClient.Revert, List.of(parse(request, RevertRequest.class)))
        .get(0);
  }

  /** Newest first. */
  public List<CommitInfo> commits(String request) {
    return call(ObservationServiceGrpcClient.Commits, List.of(parse(request, CommitsRequest.class)))
        .get(0)
        .getCommitsList();
  }

  public List<StationInfo> stations(String request) {
    return call(
            ObservationServiceGrpcClient.Stations, List.of(parse(request, StationsRequest.class)))
        .stream()
        .flatMap(response -> response.getStationsList().stream())
        .toList();
  }

  private <Q, R> List<R> call(ServiceMethod<R, Q> method, List<Q> messages) {
    return NodeFixture.await(
        node.call(
            method,
            messages,
            token.isEmpty() ? Map.of() : Map.of("authorization", "Bearer " + token)));
  }

  private static <T extends Message> T parse(String text, Class<T> type) {
    try {
      return TextFormat.parse(text, type);
    } catch (TextFormat.ParseException e) {
      throw new IllegalArgumentException(text, e);
    }
  }

  /** Renames without looking for a join, as 0.3.0 did; returns the commit. */
  public long renameUnmarked(String network, String id, String newId) {
    var edit =
        new Edit(new StationKey(network, id), TimeRange.ALL, new Change.Rename(newId, null), "");
    return NodeFixture.await(
            node.node()
                .api()
                .edits()
                .edit(new StationEdits.Request(List.of(edit), false, "", any -> true)))
        .commit();
  }
}
