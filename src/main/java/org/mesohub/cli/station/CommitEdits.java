package org.mesohub.cli.station;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.proto.v1.CommitInfo;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.storage.catalog.EditCodec;

/** Describes the commits of {@code station}, {@code flag} and {@code adjust}. */
public final class CommitEdits {
  private CommitEdits() {}

  /** By commit, a description of its first edit; empty if the caller may not read edits. */
  public static Map<Long, String> describe(NodeClient client, List<CommitInfo> commits) {
    var request = ListEditsRequest.newBuilder().setWithdrawn(true);
    commits.stream()
        .filter(commit -> commit.getSource().isEmpty() && commit.getPutId().isEmpty())
        .flatMap(commit -> kinds(commit.getKind()).stream())
        .distinct()
        .forEach(request::addKinds);
    if (request.getKindsCount() == 0) {
      return Map.of();
    }
    List<StationEdit> edits;
    try {
      edits = StationCalls.list(client, request.build());
    } catch (CallException e) {
      if (!e.status().equals("PERMISSION_DENIED")) {
        throw e;
      }
      return Map.of();
    }
    return edits.stream()
        .filter(edit -> edit.getStamp().getSource().isEmpty())
        .collect(
            Collectors.groupingBy(
                edit -> edit.getStamp().getCommit(),
                Collectors.collectingAndThen(Collectors.toList(), CommitEdits::summary)));
  }

  private static List<String> kinds(String commitKind) {
    return switch (commitKind) {
      case "flag" -> List.of("flag");
      case "adjust" -> List.of("adjust", "estimate");
      case "approve", "shift" -> List.of("note");
      case "stations" -> List.of("describe", "sensor", "note", "rename", "release", "remove");
      default -> List.of();
    };
  }

  private static String summary(List<StationEdit> edits) {
    return new EditText(ZoneOffset.UTC, true).of(EditCodec.read(edits.get(0)))
        + (edits.size() == 1 ? "" : "; and " + Numbers.grouped(edits.size() - 1) + " more");
  }
}
