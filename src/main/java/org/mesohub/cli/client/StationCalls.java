package org.mesohub.cli.client;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.grpc.AnnouncementCodec;
import org.mesohub.observation.rules.Overlaps;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.proto.v1.AsideRequest;
import org.mesohub.proto.v1.AsideResponse;
import org.mesohub.proto.v1.CheckRequest;
import org.mesohub.proto.v1.CheckResponse;
import org.mesohub.proto.v1.CheckServiceGrpcClient;
import org.mesohub.proto.v1.EditRequest;
import org.mesohub.proto.v1.EditResponse;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.ListEditsResponse;
import org.mesohub.proto.v1.NetworksRequest;
import org.mesohub.proto.v1.SelectionOrBuilder;
import org.mesohub.proto.v1.ShowRequest;
import org.mesohub.proto.v1.ShowResponse;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationServiceGrpcClient;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.storage.catalog.EditCodec;

/**
 * Blocking calls of {@code mesohub.v1.StationService}. They throw {@link CallException}, or {@link
 * CliException} if the node's release cannot leave out private parts.
 */
public final class StationCalls {
  /** Edits that the node accepts in one request. */
  public static final int EDITS_MAX = 2_000;

  private StationCalls() {}

  /** Begins a request for the stations, networks and groups of a selection. */
  public static StationsRequest.Builder stations(SelectionOrBuilder selection) {
    return StationsRequest.newBuilder()
        .addAllStations(selection.getStationsList())
        .addAllNetworks(selection.getNetworksList())
        .addAllGroups(selection.getGroupsList());
  }

  /** Commits edits atomically. Every failure is a {@link CliException}. */
  public static EditResponse edit(NodeClient client, EditRequest request) {
    try {
      return client.call(StationServiceGrpcClient.Edit, request);
    } catch (CallException e) {
      throw request.getDryRun()
          ? new CliException(e.exitCodeOfRead(), String.valueOf(e.getMessage()))
          : e.ofChange();
    }
  }

  /** Every failure is a {@link CliException}. */
  public static AsideResponse aside(NodeClient client, AsideRequest request) {
    try {
      return client.call(StationServiceGrpcClient.Aside, request);
    } catch (CallException e) {
      throw request.getAction() == AsideRequest.Action.LIST
          ? new CliException(e.exitCodeOfRead(), String.valueOf(e.getMessage()))
          : e.ofChange();
    }
  }

  /** The matching edits, oldest first. */
  public static List<StationEdit> list(NodeClient client, ListEditsRequest request) {
    ListEditsResponse all = listing(client, request);
    if (request.getOutside() && all.getEditsCount() > 0) {
      requireOutside(all.getOutside());
    }
    return all.getEditsList();
  }

  static void requireOutside(boolean isConfirmed) {
    if (!isConfirmed) {
      throw CliException.refused(
          "the release of the node cannot leave out private notes and columns; upgrade all members");
    }
  }

  /** Warnings of the renames, among a request's stations, that 0.3.0 stored without their join. */
  public static List<String> unmarkedJoins(NodeClient client, ListEditsRequest request) {
    try {
      return listing(client, request.toBuilder().clearKinds().addKinds("rename").build())
          .getWarningsList()
          .stream()
          .map(warning -> "warning: " + warning)
          .toList();
    } catch (CallException e) {
      return List.of("warning: the renames could not be checked for joins: " + e.getMessage());
    }
  }

  private static ListEditsResponse listing(NodeClient client, ListEditsRequest request) {
    var all = ListEditsResponse.newBuilder();
    try {
      client.forEach(StationServiceGrpcClient.ListEdits, request, all::mergeFrom);
    } catch (CallException e) {
      // A node of 0.5.0 refuses the kind, and has no estimates to list.
      List<String> others =
          request.getKindsList().stream().filter(kind -> !kind.equals("estimate")).toList();
      if (!e.status().equals("INVALID_ARGUMENT")
          || others.isEmpty()
          || others.size() == request.getKindsCount()) {
        throw e;
      }
      return listing(client, request.toBuilder().clearKinds().addAllKinds(others).build());
    }
    return all.build();
  }

  /** Warnings of the listed adjustments that add up. */
  public static List<String> overlaps(List<StationEdit> listed) {
    return Overlaps.warnings(
            listed.stream()
                .filter(edit -> edit.getWithdrawnBy().isEmpty())
                .map(EditCodec::read)
                .toList(),
            any -> true)
        .stream()
        .map(warning -> "warning: " + warning)
        .toList();
  }

  public static ShowResponse show(NodeClient client, ShowRequest request) {
    ShowResponse shown = client.call(StationServiceGrpcClient.Show, request);
    if (request.getOutside()) {
      requireOutside(shown.getOutside());
    }
    return shown;
  }

  /** The configured descriptions of the caller's networks, by id. */
  public static Map<String, NetworkDescription> networks(NodeClient client) {
    var request = NetworksRequest.getDefaultInstance();
    return client.call(StationServiceGrpcClient.Networks, request).getNetworksList().stream()
        .collect(Collectors.toMap(one -> one.getNetwork(), AnnouncementCodec::read));
  }

  /** All messages of a check, merged. */
  public static CheckResponse check(NodeClient client, CheckRequest request) {

    var all = CheckResponse.newBuilder();
    client.forEach(CheckServiceGrpcClient.Check, request, all::mergeFrom);
    return all.build();
  }
}
