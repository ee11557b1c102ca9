package org.mesohub.input.feed.follow;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;

/** Reads uploads as a node does, and keeps the rows. */
final class ReadingDestination implements FeedTarget {
  /** Every row that was delivered, repeats included. */
  final List<String> rows = new ArrayList<>();

  final List<Long> rejectedLines = new ArrayList<>();
  final List<Upload> uploads = new ArrayList<>();
  SourceHints hints = SourceHints.NONE;
  Predicate<Upload> refuses = upload -> false;
  Runnable afterStoring = () -> {};
  int largestBytes;

  @Override
  public Outcome put(Upload upload) throws IOException {
    uploads.add(upload);
    if (refuses.test(upload)) {
      return new Outcome(Status.REFUSED, "refused by the test");
    }
    Collected read;
    try (InputStream in = upload.content().open()) {
      byte[] bytes = in.readAllBytes();
      largestBytes = Math.max(largestBytes, bytes.length);
      read = read(bytes, upload.contextBytes());
    } catch (FormatException e) {
      return new Outcome(Status.REFUSED, e.getMessage());
    }
    if (read.rowCount() == 0 && !read.rejects.isEmpty()) {
      return new Outcome(Status.UNREADABLE, "no row could be read");
    }
    rows.addAll(read.rows());
    read.rejects.forEach(reject -> rejectedLines.add(reject.line() + upload.lineShift()));
    afterStoring.run();
    return Outcome.stored("");
  }

  @Override
  public long receipt() {
    return uploads.size();
  }

  Collected read(byte[] bytes, int contextBytes) {
    return Collected.of(
        ReaderOptions.DEFAULTS.withHints(
            hints.withSettings(ReadSettings.NONE.withContextBytes(contextBytes))),
        reader -> reader.feed(bytes, 0, bytes.length));
  }

  /** The last version of each station and time. */
  static Map<String, String> latest(List<String> rows) {
    var latest = new TreeMap<String, String>();
    rows.forEach(row -> latest.put(row.substring(0, row.indexOf('Z')), row));
    return latest;
  }
}
