package org.mesohub.storage.scan;

/** A state was asked for that is older than what is kept. The message names the oldest readable. */
public final class HistoryExpiredException extends RuntimeException {
  private static final long serialVersionUID = 1;

  HistoryExpiredException(String message) {
    super(message);
  }

  public HistoryExpiredException(long asOfCommit, long floor) {
    super(
        "as of commit %d: snapshots before commit %d are not retained (history); the oldest readable is"
                .formatted(asOfCommit, floor)
            + " commit %d".formatted(floor));
  }
}
