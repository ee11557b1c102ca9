package org.mesohub.cli.write;

import java.util.stream.Collectors;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.proto.v1.PutResponse;

/** Prints the outcomes of a feed's puts, with each note and warning only once. */
final class FeedReport {
  private static final int REJECTS_SHOWN_MAX = 5;

  private final Console console;
  private final NodeClient client;
  private final PutOptionsGroup options;
  private final boolean json;
  private final boolean dryRun;
  private final SeenMessages printed = new SeenMessages();
  private boolean checkedPositions;

  FeedReport(
      Console console, NodeClient client, PutOptionsGroup options, boolean json, boolean dryRun) {
    this.console = console;
    this.client = client;
    this.options = options;
    this.json = json;
    this.dryRun = dryRun;
  }

  synchronized void print(String file, PutResponse done) {
    if (json) {
      PutReport.print(console, file, done, true, dryRun);
      return;
    }
    PutResponse news =
        done.toBuilder()
            .clearNotes()
            .addAllNotes(printed.unseen(done.getNotesList()))
            .clearWarnings()
            .addAllWarnings(printed.unseen(options.withoutDoubts(done).getWarningsList()))
            .build();
    PutReport.print(console, file, news, false, dryRun);
    if (done.getWithoutPosition() > 0 && !dryRun && !checkedPositions) {
      checkedPositions = true;
      MissingPositionWarning.of(client).tell(console, done.getWithoutPosition());
    }
  }

  /** Why a put without a readable row failed, with its first rejects on further lines. */
  static String unreadable(String file, PutResponse done) {
    return done.getFirstRejectsList().stream()
        .limit(REJECTS_SHOWN_MAX)
        .map(reject -> "\n" + PutReport.rejectLine(file, reject))
        .collect(Collectors.joining("", "no row could be read", ""));
  }
}
