package org.mesohub.cli.read;

import java.util.function.Consumer;
import org.mesohub.api.Commits;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.proto.v1.CommitInfo;
import org.mesohub.proto.v1.CommitsRequest;
import org.mesohub.proto.v1.CommitsResponse;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;

/** Reads the list of commits page by page. */
final class CommitPages {
  private CommitPages() {}

  /** Passes on up to {@code limit} commits, newest first, and returns the last page. */
  static CommitsResponse read(
      NodeClient client, CommitsRequest filter, long limit, Consumer<CommitInfo> action) {
    CommitsRequest.Builder request = filter.toBuilder();
    long left = limit;
    while (true) {
      request.setLimit((int) Math.min(left, Commits.LIMIT_MAX));
      CommitsResponse page = client.call(ObservationServiceGrpcClient.Commits, request.build());
      page.getCommitsList().forEach(action);
      left -= page.getCommitsList().stream().mapToLong(CommitInfo::getCommit).distinct().count();
      if (left <= 0 || page.getNextCommit() == 0) {
        return page;
      }
      request.setLastCommit(page.getNextCommit());
    }
  }
}
