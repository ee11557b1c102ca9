package org.mesohub.input.feed.follow;

import java.io.IOException;
import java.io.InputStream;

/** Where a follower puts what it reads. */
public interface FeedTarget {
  /** Opens the same bytes for each attempt. */
  interface Content {
    InputStream open() throws IOException;
  }

  /**
   * One put.
   *
   * @param label the file's name in messages
   * @param contextBytes length of the leading bytes that were stored before
   * @param lineShift what turns a line number of the content into one of the file
   * @param encoding that of the file's earlier lines; empty to have it detected
   */
  record Upload(
      String label,
      String source,
      Content content,
      int contextBytes,
      long lineShift,
      String encoding) {}

  /** What became of a put. */
  enum Status {
    STORED,
    /** It had rows, and none could be read. */
    UNREADABLE,
    /** The same bytes would be refused again. */
    REFUSED,
    /** It failed for a reason that may pass. */
    FAILED
  }

  /**
   * The result of a put.
   *
   * @param reason empty when stored
   * @param encoding in which stored text was read; empty for ASCII
   */
  record Outcome(Status status, String reason, String encoding) {
    public Outcome(Status status, String reason) {
      this(status, reason, "");
    }

    public static Outcome stored(String encoding) {
      return new Outcome(Status.STORED, "", encoding);
    }
  }

  /** Puts, and waits for as long as the node is unavailable. */
  Outcome put(Upload upload) throws IOException;

  /** Identifies everything that was stored so far; rises with each stored put. */
  long receipt();
}
