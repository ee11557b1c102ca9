package org.mesohub.input.ingest.buffer;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;

/** A reader's distinct messages in their order, bounded in number and length. */
final class MessageList {
  private static final int CHARS_MAX = 1_000;

  private final Severity severity;
  private final int countMax;
  private final Set<Notice> messages = new LinkedHashSet<>();
  private long omitted;

  MessageList(Severity severity, int countMax) {
    this.severity = severity;
    this.countMax = countMax;
  }

  void add(Notice notice) {
    String text = notice.text();
    Notice message =
        text.length() <= CHARS_MAX
            ? notice.as(severity)
            : Notice.plain(severity, text.substring(0, CHARS_MAX) + "...");
    if (messages.size() < countMax) {
      messages.add(message);
    } else if (!messages.contains(message)) {
      omitted++;
    }
  }

  List<Notice> toList() {
    var all = new ArrayList<>(messages);
    if (omitted > 0) {
      all.add(Notice.plain(severity, "and " + omitted + " more"));
    }
    return all;
  }
}
