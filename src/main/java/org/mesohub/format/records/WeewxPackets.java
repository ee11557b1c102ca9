package org.mesohub.format.records;

import java.util.List;
import org.mesohub.format.RowSink;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.Proposals;
import org.mesohub.format.table.layout.columns.WeewxColumns;
import org.mesohub.observation.Column;

/** Unpacks the loop packets and archive records of weewx. */
final class WeewxPackets {
  private WeewxPackets() {}

  static List<Reading> unpack(JsonRecord packet, FieldRules rules, RowSink sink) {
    int system = WeewxColumns.system(packet.cell("usUnits"));
    String minutes =
        packet.cell(packet.values.containsKey("interval") ? "interval" : "interval_minute");
    var reading = new Reading(packet.cell(Sender.STATION), packet.cell("dateTime"));
    packet.values.forEach((name, value) -> {
      if (!name.equals(Sender.STATION) && !SenderNames.isIgnored(SenderNames.WEEWX, name)) {
        Column column = WeewxColumns.column(name, system);
        // The station may have one of weewx's own names without its unit.
        if (column != null
            && SenderNames.column(SenderNames.WEEWX, name).isEmpty()
            && !rules.names(name)) {
          Proposals proposals = rules.proposals(reading, name, sink);
          column = proposals.orRunning(name, column, ColumnGuess.own(name));
        }
        reading.put(name, value, column == null ? null : WeewxColumns.over(column, minutes));
      }
    });
    return List.of(reading);
  }
}
