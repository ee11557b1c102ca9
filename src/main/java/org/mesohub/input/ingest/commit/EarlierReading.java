package org.mesohub.input.ingest.commit;

import java.util.List;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.proto.internal.v1.TableReading;

/**
 * A recorded put of a file.
 *
 * @param revertSuffices false if a revert would leave other puts of the file, or restore a reading
 *     that this put replaced
 * @param isReplaced whether a later put has replaced it, which leaves only values that both have
 */
public record EarlierReading(
    String putId,
    long commit,
    String source,
    List<String> networks,
    TableReading reading,
    boolean revertSuffices,
    boolean isReplaced) {
  public EarlierReading withUnlistedPuts() {
    return new EarlierReading(putId, commit, source, networks, reading, false, isReplaced);
  }

  public EarlierReading replaced() {
    return new EarlierReading(putId, commit, source, networks, reading, revertSuffices, true);
  }

  /** Whether this put has replaced an earlier one of its name. */
  public boolean replaces(EarlierReading earlier) {
    return reading.getReplaces()
        && earlier.commit < commit
        && !reading.getSparedCommitsList().contains(earlier.commit);
  }

  /** The ids of the puts; empty if reverting them does not remove their reading. */
  public static List<String> toRevert(List<EarlierReading> others) {
    return others.stream().allMatch(EarlierReading::revertSuffices)
        ? others.stream().map(EarlierReading::putId).toList()
        : List.of();
  }

  public static Notice warning(List<EarlierReading> others) {
    List<String> toRevert = toRevert(others);
    return PutCode.FILE_READ_DIFFERENTLY.of(others.get(0).commit(), undoing(toRevert));
  }

  private static String undoing(List<String> puts) {
    if (puts.isEmpty()) {
      return "put the file with --replace";
    }
    return puts.size() == 1
        ? "run 'mesohub revert --put %s --yes' and repeat this put".formatted(puts.get(0))
        : "run 'mesohub revert --put ID --yes' for each of %s, and repeat this put"
            .formatted(String.join(", ", puts));
  }

  /** For a file that may have other rows, so that a revert is not offered. */
  public static Notice conflictWarning(List<EarlierReading> others) {
    EarlierReading last = others.getLast();
    return PutCode.HEADINGS_READ_DIFFERENTLY.of(
        last.source(),
        others.size() > 1 ? " and " + (others.size() - 1) + " more" : "",
        last.putId());
  }
}
