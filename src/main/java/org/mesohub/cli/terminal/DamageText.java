package org.mesohub.cli.terminal;

import java.util.List;
import org.mesohub.proto.v1.DamageReport;
import org.mesohub.proto.v1.DamagedDay;
import org.mesohub.proto.v1.DropReport;
import org.mesohub.proto.v1.DroppedDay;

/** Formats reports of lost chunks as human-readable text. */
public final class DamageText {
  public static final String REMEDY =
      "run 'mesohub repair --from BACKUP_DIR' to refill lost chunks from a backup, or"
          + " 'mesohub repair --drop-damaged' and put the source files again";

  private DamageText() {}

  public static long lost(DamageReport damage) {
    return damage.getMissingChunks() + damage.getCorruptChunks();
  }

  /** One line. */
  public static String summary(DamageReport damage) {
    if (!damage.getChecked()) {
      return "not checked yet";
    }
    String lost =
        lost(damage) == 0
            ? "none found"
            : "%s chunks missing, %s corrupt; %s days affected"
                .formatted(
                    Numbers.grouped(damage.getMissingChunks()),
                    Numbers.grouped(damage.getCorruptChunks()),
                    Numbers.grouped(damage.getDamagedDays()));
    return damage.getUnreachableChunks() == 0
        ? lost
        : lost + "; " + Numbers.grouped(damage.getUnreachableChunks()) + " chunks are unreachable";
  }

  /** Lines with what is affected; empty without damage. */
  public static String details(DamageReport damage) {
    var text = new StringBuilder();
    if (damage.getDaysCount() > 0) {
      var table = new TextTable(false);
      table.row("damaged day", "missing", "corrupt", "networks");
      for (DamagedDay day : damage.getDaysList()) {
        table.row(
            day.getDay(),
            Numbers.grouped(day.getMissingChunks()),
            Numbers.grouped(day.getCorruptChunks()),
            String.join(" ", day.getNetworksList()));
      }
      text.append(table.render());
    }
    count(
        text,
        damage.getDamagedDays() - damage.getDaysCount(),
        "more days; 'mesohub repair' lists all");
    count(text, damage.getStationPages(), "pages of station descriptions are lost");
    count(text, damage.getObjectIndexPages(), "pages of the object index are lost");
    damage.getObjectsList().forEach(id -> text.append("damaged object  ").append(id).append('\n'));
    count(text, damage.getDamagedObjects() - damage.getObjectsCount(), "more objects");
    return text.toString();
  }

  /** Lines with what is given up. */
  public static String dropped(DropReport dropped) {
    var text = new StringBuilder();
    if (dropped.getDaysCount() > 0) {
      var table = new TextTable(false);
      table.row("day", "rows lost", "rows left", "networks");
      for (DroppedDay day : dropped.getDaysList()) {
        table.row(
            day.getDay(),
            Numbers.grouped(day.getRowsLost()),
            Numbers.grouped(day.getRowsLeft()),
            String.join(" ", day.getNetworksList()));
      }
      text.append(table.render());
    }
    count(
        text,
        dropped.getStationPages(),
        "pages of station descriptions: put the station lists again");
    dropped.getObjectsList().forEach(id -> text.append("object  ").append(id).append('\n'));
    count(text, dropped.getDroppedObjects() - dropped.getObjectsCount(), "more objects");
    count(text, dropped.getUploads(), "unfinished uploads of objects");
    if (text.isEmpty()) {
      return "no rows or objects: only references to lost chunks\n";
    }
    List<String> corrected =
        dropped.getDaysList().stream()
            .filter(DroppedDay::getCorrected)
            .map(DroppedDay::getDay)
            .toList();
    if (!corrected.isEmpty()) {
      text.append("The lost chunks of ")
          .append(String.join(", ", corrected))
          .append(
              " may hold corrections, or rows that were corrected: without them, rows show older values or only their corrected cells. Put all source files of these days again, in their original order.\n");
    }
    return text.toString();
  }

  private static void count(StringBuilder text, long count, String what) {
    if (count > 0) {
      text.append(Numbers.grouped(count)).append(' ').append(what).append('\n');
    }
  }

  /** The summary, followed by the details. */
  public static String full(DamageReport damage) {
    return (summary(damage) + "\n" + details(damage)).stripTrailing();
  }
}
