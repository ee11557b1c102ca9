package org.mesohub.storage.store;

import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Rejected input rows, kept for inspection. Same threading and failures as {@link ChunkStore}. */
public interface RejectStore {
  /** Rejects kept in all; the oldest go first. */
  int KEPT_MAX = 100_000;

  /**
   * A row that was not stored.
   *
   * @param put id of the put, 26 characters, ascending with time
   * @param source what the client named as its source
   * @param line 1-based line (or record) number in the source; 0 if it is not known
   * @param reason why, in words for the sender
   * @param text the row, cut to 512 characters
   * @param timeMicros when it was rejected
   */
  record Rejected(
      String put, String source, long line, String reason, String text, long timeMicros) {
    /** Identifies the row, and sorts by time and line. Rows without a line differ by their text. */
    public String key() {
      String key = put + String.format(Locale.ROOT, "%019d", line);
      return line != 0
          ? key
          : key
              + UUID.nameUUIDFromBytes(
                  text.substring(0, Math.min(text.length(), KEY_CHARS_MAX))
                      .getBytes(StandardCharsets.UTF_8));
    }

    /** No store cuts a text shorter. */
    private static final int KEY_CHARS_MAX = 500;
  }

  /** The rows of one node. */
  interface Pages {
    /** The rows after a {@link Rejected#key}, in that order; after an empty one the first rows. */
    Future<List<Rejected>> after(String key);
  }

  /** Reads the rows that this node keeps. */
  default Pages pages() {
    return key -> Future.succeededFuture(List.of());
  }

  /** Reads the rows of each node. Those of another node end early if it does not respond. */
  default List<Pages> byNode() {
    return List.of(pages());
  }

  Future<Void> add(List<Rejected> rejects);

  /**
   * Newest puts first, lines ascending within a put; of one put when given; at most {@code limit}.
   */
  Future<List<Rejected>> find(@Nullable String put, int limit);
}
