package org.mesohub.cli.write;

import java.util.Optional;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.proto.v1.PutResponse;

/** How to undo a put of many files. Thread-safe. */
final class UndoHint {
  private final CommitRanges commits = new CommitRanges();
  private long others;

  /**
   * @param inSeries whether a series gave the response; only its commits hold no foreign put
   */
  synchronized void add(PutResponse done, boolean inSeries) {
    if (done.getCommit() == 0 || !done.getTakenBy().isEmpty()) {
      return;
    }
    if (inSeries && !done.getReplayed()) {
      commits.add(done.getCommit(), done.getCommit());
    } else {
      others++;
    }
  }

  /** Empty unless a series has changed something. */
  synchronized Optional<String> text() {
    if (commits.size() == 0) {
      return Optional.empty();
    }
    String rest =
        "\nthat leaves %s stored separately or by an earlier attempt: use revert --put; see mesohub commits"
            .formatted(Numbers.count(others, "file"));
    return Optional.of(
        "undo with: mesohub revert --all-sources --commit " + commits + (others == 0 ? "" : rest));
  }
}
