package org.mesohub.cli.write;

import java.util.List;
import java.util.Optional;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.proto.v1.CommitInfo;
import org.mesohub.proto.v1.CommitsRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;

/** The warning before a revert of a whole commit that several puts share. */
final class SharedCommit {
  private SharedCommit() {}

  /** Empty if the commit has one put, or the caller cannot list it. */
  static Optional<String> warning(NodeClient client, long commit) {
    var request = CommitsRequest.newBuilder().setFirstCommit(commit).setLastCommit(commit).build();
    try {
      return warning(client.call(ObservationServiceGrpcClient.Commits, request).getCommitsList());
    } catch (CallException e) {
      return Optional.empty();
    }
  }

  static Optional<String> warning(List<CommitInfo> puts) {
    if (puts.size() < 2) {
      return Optional.empty();
    }
    long commit = puts.get(0).getCommit();
    long sources = puts.stream().map(CommitInfo::getSource).distinct().count();
    return Optional.of(
        "commit %d has %d puts of %s; to revert only one, use --put with its id from mesohub commits --commit %d"
            .formatted(
                commit, puts.size(), sources == 1 ? "one source" : sources + " sources", commit));
  }
}
