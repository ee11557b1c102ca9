package org.mesohub.api.routing;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.support.hash.Sha256;

/**
 * A replication cursor: how far one cluster has the rows of another. The source's catalogue is the
 * queue, so this is the only other state. Rows go in rounds, each covering all commits since the
 * previous one: {@link #begin} starts a round, {@link #passed} advances it day by day, and {@link
 * #ended} completes it.
 *
 * @param commit the receiver has all rows up to this commit of the source
 * @param round last commit of the round in progress; equals {@code commit} between rounds
 * @param nextDay first epoch day of the round that is not yet acknowledged
 * @param takerCommit the highest commit of its own that the receiver has reported; a lower one
 *     later means that it has lost rows
 * @param choice identifies the replication filter; if it changes, replication restarts
 */
public record PassCursor(long commit, long round, int nextDay, long takerCommit, ChoiceId choice) {
  private static final byte FORMAT = 1;
  private static final int BYTES = 1 + 5 * Long.BYTES + Integer.BYTES;

  /** The initial cursor, before anything is replicated. */
  public static PassCursor start(ChoiceId choice) {
    return new PassCursor(0, 0, Integer.MIN_VALUE, 0, choice);
  }

  /** A 128-bit hash of a replication filter. */
  public record ChoiceId(long high, long low) {
    public static ChoiceId of(Choice choice) {
      return of(choice, Disclosures.WHOLE);
    }

    /** Of a filter whose rows and edits are sent only as far as they are disclosed. */
    public static ChoiceId of(Choice choice, Disclosures disclosed) {
      String terms = disclosed.isWhole() ? "" : " " + disclosed.byNetwork();
      byte[] text = (choice + terms).getBytes(StandardCharsets.UTF_8);
      ByteBuffer hash = ByteBuffer.wrap(Sha256.newDigest().digest(text));
      return new ChoiceId(hash.getLong(), hash.getLong());
    }
  }

  /**
   * Deserializes a checkpoint; returns the initial cursor if the checkpoint is no longer valid.
   *
   * @param bytes null if there is no checkpoint
   * @param lastCommit the source's latest commit; below the cursor if its catalogue was replaced
   */
  public static PassCursor read(byte @Nullable [] bytes, ChoiceId choice, long lastCommit) {
    if (bytes == null) {
      return start(choice);
    }
    if (bytes.length != BYTES || bytes[0] != FORMAT) {
      throw new IllegalStateException(
          "the replication cursor has format %d and %d bytes: start a newer release"
              .formatted(bytes.length == 0 ? 0 : bytes[0], bytes.length));
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes, 1, bytes.length - 1);
    var cursor =
        new PassCursor(
            buffer.getLong(),
            buffer.getLong(),
            buffer.getInt(),
            buffer.getLong(),
            new ChoiceId(buffer.getLong(), buffer.getLong()));
    return cursor.choice.equals(choice) && cursor.round <= lastCommit ? cursor : start(choice);
  }

  public byte[] toBytes() {
    return ByteBuffer.allocate(BYTES)
        .put(FORMAT)
        .putLong(commit)
        .putLong(round)
        .putInt(nextDay)
        .putLong(takerCommit)
        .putLong(choice.high())
        .putLong(choice.low())
        .array();
  }

  /** Whether any rows may have been replicated. */
  public boolean isBegun() {
    return round > 0;
  }

  public boolean isBetweenRounds() {
    return round == commit;
  }

  /** Begins a round with everything committed until now. */
  public PassCursor begin(long lastCommit) {
    if (!isBetweenRounds() || lastCommit < commit) {
      throw new IllegalStateException("a round to commit " + lastCommit + " cannot follow " + this);
    }
    return new PassCursor(commit, lastCommit, Integer.MIN_VALUE, takerCommit, choice);
  }

  /** Advances past a day, once the round's rows up to that day are acknowledged. */
  public PassCursor passed(int epochDay, long receiverCommit) {
    return new PassCursor(
        commit, round, epochDay + 1, Math.max(takerCommit, receiverCommit), choice);
  }

  /** Completes the round, once all its days are acknowledged. */
  public PassCursor ended() {
    return new PassCursor(round, round, Integer.MIN_VALUE, takerCommit, choice);
  }
}
