package org.mesohub.cli.write;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.mesohub.api.Commits;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.proto.v1.CommitInfo;
import org.mesohub.proto.v1.CommitsRequest;
import org.mesohub.proto.v1.CommitsResponse;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.RevertRequest;

/**
 * The puts that may have repeated cells of a reverted one. A put stores only cells that differ, so
 * the repeated cells belong to the reverted put.
 *
 * @param sources of those puts, in the order of their last one
 * @param complete whether the list of commits reaches back to the reverted put
 */
record LaterPuts(List<String> sources, boolean complete) {
  static LaterPuts read(NodeClient client, RevertRequest target, List<String> networks) {
    var request =
        CommitsRequest.newBuilder().setFirstCommit(target.getCommit()).setLimit(Commits.LIMIT_MAX);
    var newestFirst = new ArrayList<CommitInfo>();
    CommitsResponse page;
    do {
      page = client.call(ObservationServiceGrpcClient.Commits, request.build());
      newestFirst.addAll(page.getCommitsList());
      request.setLastCommit(page.getNextCommit());
    } while (page.getNextCommit() != 0);
    return of(newestFirst, page.getRecordedFrom(), target, networks);
  }

  /**
   * @param networks those that the revert changes
   */
  static LaterPuts of(
      List<CommitInfo> newestFirst,
      long recordedFrom,
      RevertRequest target,
      List<String> networks) {
    boolean bySource = !target.getSource().isEmpty();
    Predicate<CommitInfo> reverted =
        put ->
            bySource
                ? put.getSource().equals(target.getSource())
                : target.getPutId().isEmpty()
                    ? put.getCommit() == target.getCommit()
                    : put.getPutId().equals(target.getPutId());
    long first =
        bySource && recordedFrom > 1
            ? 0
            : newestFirst.stream()
                .filter(reverted)
                .mapToLong(CommitInfo::getCommit)
                .min()
                .orElse(0);
    var sources =
        new ArrayList<>(
            newestFirst.stream()
                .filter(put -> put.getCommit() >= first && put.getKind().equals("put"))
                .filter(put -> !reverted.test(put) && put.getRevertedBy() == 0)
                .filter(put -> put.getUnchanged() > 0 || changesStored(put, networks))
                .map(CommitInfo::getSource)
                .distinct()
                .toList());
    Collections.reverse(sources);
    return new LaterPuts(sources, first > 0);
  }

  /** A commit lists the networks that it changed, so those of unchanged rows are not known. */
  private static boolean changesStored(CommitInfo put, List<String> networks) {
    return put.getCorrected() > 0
        && (networks.isEmpty() || !Collections.disjoint(put.getNetworksList(), networks));
  }
}
