package org.mesohub.ingest.buffer;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A reader's distinct messages in their order, bounded in number and length. */
final class MessageList {
  private static final int CHARS_MAX = 1_000;

  private final int countMax;
  private final Set<String> messages = new LinkedHashSet<>();
  private long omitted;

  MessageList(int countMax) {
    this.countMax = countMax;
  }

  void add(String text) {
    String message = text.length() <= CHARS_MAX ? text : text.substring(0, CHARS_MAX) + "...";
    if (messages.size() < countMax) {
      messages.add(message);
    } else if (!messages.contains(message)) {
      omitted++;
    }
  }

  List<String> toList() {
    var all = new ArrayList<>(messages);
    if (omitted > 0) {
      all.add("and " + omitted + " more");
    }
    return all;
  }
}
