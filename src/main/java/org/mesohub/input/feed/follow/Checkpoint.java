package org.mesohub.input.feed.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.mesohub.input.feed.HistoryThinning;

/**
 * The durable state of one followed file.
 *
 * @param id names the checkpoint, whatever the file is renamed to
 * @param path where the file was last seen, absolute
 * @param origin its path before any rotation
 * @param source its source name, which a rotation does not change
 * @param stamp the file when it was last known to have the stored prefix
 * @param steps some earlier positions and the current one; absent in files of earlier releases
 * @param encoding in which its stored lines were read; empty while they are ASCII
 */
record Checkpoint(
    String id,
    String path,
    String origin,
    String source,
    FileStat stamp,
    Position position,
    List<Step> steps,
    String encoding) {

  /**
   * A position to which the file can be rewound.
   *
   * @param receipt the {@link FeedTarget#receipt} that covers it
   */
  record Step(long receipt, Prefix stored, long lines, long tableStart) {}

  Checkpoint {
    steps = Objects.requireNonNullElse(steps, List.of());
    encoding = Objects.requireNonNullElse(encoding, "");
  }

  Checkpoint withEncoding(String name) {
    return new Checkpoint(id, path, origin, source, stamp, position, steps, name);
  }

  Checkpoint with(FileStat newStamp, Position next, long receipt) {
    var all = new ArrayList<>(steps);
    all.add(new Step(receipt, next.stored(), next.lines(), next.tableStart()));
    return new Checkpoint(
        id, path, origin, source, newStamp, next, HistoryThinning.of(all, Step::receipt), encoding);
  }

  /** Whether an earlier release stored its lines, without a receipt. */
  boolean lacksReceipt() {
    return steps.isEmpty() && position.offset() > 0;
  }

  /** The latest state that a receipt covers; the start of the file if none is known. */
  Checkpoint rewound(long receipt) {
    List<Step> kept = steps.stream().takeWhile(step -> step.receipt <= receipt).toList();
    if (kept.size() == steps.size() && !lacksReceipt()) {
      return this;
    }
    Step last = kept.isEmpty() ? null : kept.getLast();
    // Only the heading of the current table is known.
    if (last == null || last.tableStart != position.tableStart()) {
      Position start = Position.start(position.inherited() ? position.sample() : "");
      return new Checkpoint(id, path, origin, source, stamp, start, List.of(), "");
    }
    var earlier =
        new Position(
            last.stored,
            last.lines,
            last.tableStart,
            position.sample(),
            position.inherited(),
            position.longContext());
    return new Checkpoint(id, path, origin, source, stamp, earlier, kept, encoding);
  }
}
