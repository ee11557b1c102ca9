package org.mesohub.format;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.format.table.layout.columns.LoneHeading;
import org.mesohub.observation.Column;

/** Where the values of a sender's field are stored if nobody has said what it means. */
public final class FieldNames {
  private FieldNames() {}

  /** The columns that the names of consoles, weewx, rtl_433 and any table give it. */
  public static List<Column> columns(String name) {
    LoneHeading alone = LoneHeading.of(name);
    return Stream.of(
            Stream.of("console", "metric-console", SenderNames.WEEWX, SenderNames.RTL_433)
                .flatMap(sender -> SenderNames.column(sender, name).stream()),
            Stream.of(alone.column(), alone.own(), ConsoleReport.own(name)))
        .flatMap(columns -> columns)
        .distinct()
        .sorted(
            Comparator.comparing(column -> column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT)))
        .toList();
  }
}
