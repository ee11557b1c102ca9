package org.mesohub.cli.write;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.mesohub.api.NoticeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.NoticeText;
import org.mesohub.format.ControlCodes;
import org.mesohub.grpc.MessageJson;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.Preview;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.Reject;

/** Prints the outcome of a put. */
final class PutReport {
  /** The rest can be asked for. */
  private static final int REJECTS_SHOWN_MAX = 5;

  private PutReport() {}

  static void print(Console console, String file, PutResponse done, boolean json, boolean dryRun) {
    if (json) {
      console.report(ControlCodes.inLine(MessageJson.object(done).put("file", file).encode()));
      return;
    }
    console.report(dryRun ? dryRunLine(file, done) : line(file, done));
    List<Notice> notices = NoticeCodec.read(done.getTypedNoticesList());
    for (String note : done.getNotesList()) {
      console.message(file + ": " + NoticeText.of(console, note, notices));
    }
    for (String warning : done.getWarningsList()) {
      console.message(file + ": warning: " + NoticeText.of(console, warning, notices));
    }
    done.getFirstRejectsList().stream()
        .limit(REJECTS_SHOWN_MAX)
        .forEach(reject -> console.message(rejectLine(file, reject)));
    long rejects = done.getRejected() + done.getRejectedCells();
    if (!dryRun && rejects > Math.min(REJECTS_SHOWN_MAX, done.getFirstRejectsCount())) {
      console.message(file + ": all rejected rows: mesohub get --rejects --put " + done.getPutId());
    }
  }

  /** {@code 52997 stored, 0 unchanged, 0 corrected, 0 rejected 1.mesowest.out.gz}. */
  static String line(String file, PutResponse done) {
    return done.getStored()
        + " stored, "
        + done.getUnchanged()
        + " unchanged, "
        + done.getCorrected()
        + " corrected, "
        + done.getRejected()
        + " rejected  "
        + file
        + (done.getReplayed() ? "  (stored by an earlier attempt)" : "")
        + (done.getTakenBy().isEmpty()
            ? ""
            : "  (at " + done.getTakenBy() + ": this cluster is full)")
        + rejectedCells(done);
  }

  private static String rejectedCells(PutResponse done) {
    long cells = done.getRejectedCells();
    return cells == 0 ? "" : "  (" + cells + (cells == 1 ? " cell" : " cells") + " rejected)";
  }

  /** Whether the input had rows and none of them could be read. */
  static boolean isUnreadable(PutResponse done) {
    return done.getRejected() > 0
        && done.getStored() + done.getUnchanged() + done.getCorrected() == 0;
  }

  /**
   * {@code mesowest: 52997 new, 0 unchanged, 0 corrected, 0 rejected; 19397 stations, 2 days
   * (2018-03-15 to 2018-03-16), 157 rows in the future; nothing stored 1.mesowest.out.gz}.
   */
  static String dryRunLine(String file, PutResponse done) {
    var line = new StringBuilder(done.getFormat());
    line.append(": ").append(done.getStored()).append(" new, ");
    line.append(done.getUnchanged()).append(" unchanged, ");
    line.append(done.getCorrected()).append(" corrected, ");
    line.append(done.getRejected()).append(" rejected; ");
    line.append(done.getStations()).append(done.getStations() == 1 ? " station, " : " stations, ");
    line.append(done.getDays()).append(done.getDays() == 1 ? " day" : " days");
    if (!done.getFirstDay().isEmpty()) {
      line.append(" (").append(done.getFirstDay());
      line.append(done.getDays() == 1 ? ")" : " to " + done.getLastDay() + ")");
    }
    if (done.getFuture() > 0) {
      line.append(", ").append(done.getFuture()).append(" rows in the future");
    }
    return line.append("; nothing stored  ").append(file).append(rejectedCells(done)).toString();
  }

  static String rejectLine(String file, Reject reject) {
    return file
        + ": line "
        + reject.getLine()
        + ": "
        + reject.getReason()
        + ": "
        + reject.getText();
  }

  /**
   * Writes the mapping of the input's only table to a new file, or for {@code -} to the console.
   */
  static void saveMapping(Console console, Preview preview, String target) {
    if (preview.getTablesCount() != 1 || preview.getTables(0).getDraft().isEmpty()) {
      throw new CliException(
          ExitCode.REFUSED,
          "--save-mapping: the node gave no single mapping, because the format defines the columns or the tables differ; omit it, or put one table or --sheet"
              + (preview.getRefusal().isEmpty() ? "" : "; " + preview.getRefusal()));
    }
    String text = preview.getTables(0).getDraft().strip() + "\n";
    try {
      if (target.equals("-")) {
        console.print(text);
      } else {
        Files.writeString(Path.of(target), text, StandardOpenOption.CREATE_NEW);
      }
    } catch (IOException e) {
      throw CliException.usage(
          "--save-mapping " + target + ": it exists or cannot be written; choose another name");
    }
  }
}
