package org.mesohub.grpc;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.proto.v1.OverviewCell;
import org.mesohub.proto.v1.OverviewColumn;
import org.mesohub.proto.v1.OverviewHeader;
import org.mesohub.proto.v1.OverviewRow;
import org.mesohub.weather.overview.OpenFindings;
import org.mesohub.weather.overview.Overview;
import org.mesohub.weather.overview.Overview.Heading;
import org.mesohub.weather.overview.Overview.Kind;
import org.mesohub.weather.overview.State;

/** Converts an overview to its messages and back. */
public final class OverviewCodec {
  private static final String KIND_PREFIX = "KIND_";

  private OverviewCodec() {}

  public static OverviewHeader header(Overview overview) {
    OverviewHeader.Builder header =
        OverviewHeader.newBuilder()
            .setTimeUs(overview.timeMicros())
            .setTotal(overview.total())
            .setUnchecked(overview.unchecked())
            .setCluster(overview.cluster())
            .addAllIncomplete(overview.incomplete())
            .addAllNotices(overview.notices())
            .addAllTypedNotices(NoticeCodec.write(overview.typedNotices()));
    overview.counts().forEach((state, count) -> header.putCounts(state.toString(), count));
    for (Heading heading : overview.headings()) {
      header
          .addColumnsBuilder()
          .setName(heading.name())
          .setKind(OverviewColumn.Kind.valueOf(KIND_PREFIX + heading.kind()))
          .setUnit(heading.unit());
    }
    return header.build();
  }

  public static OverviewRow row(List<@Nullable Object> cells) {
    OverviewRow.Builder row = OverviewRow.newBuilder();
    for (Object value : cells) {
      OverviewCell.Builder cell = OverviewCell.newBuilder();
      if (value instanceof Double number) {
        cell.setNumber(number);
      } else if (value instanceof Long time) {
        cell.setTimeUs(time);
      } else if (value instanceof List<?> phrases) {
        cell.getListBuilder().addAllPhrases(phrases.stream().map(String::valueOf).toList());
        OpenFindings.eventsOf(value).forEach(event -> row.addEvents(CheckCodec.write(event)));
      } else if (value != null) {
        cell.setText(value.toString());
      }
      row.addCells(cell);
    }
    return row.build();
  }

  public static List<@Nullable Object> cells(OverviewRow row) {
    var cells = new ArrayList<@Nullable Object>(row.getCellsCount());
    row.getCellsList().forEach(cell -> cells.add(value(cell, row)));
    return cells;
  }

  private static @Nullable Object value(OverviewCell cell, OverviewRow row) {
    return switch (cell.getValueCase()) {
      case TEXT -> cell.getText();
      case NUMBER -> cell.getNumber();
      case TIME_US -> cell.getTimeUs();
      case LIST ->
          new OpenFindings(
              cell.getList()
                  .getPhrasesList()
                  .subList(0, cell.getList().getPhrasesCount() - row.getEventsCount()),
              row.getEventsList().stream().map(CheckCodec::read).toList());
      case VALUE_NOT_SET -> null;
    };
  }

  public static Overview read(OverviewHeader header, List<List<@Nullable Object>> rows) {
    var counts = new EnumMap<State, Integer>(State.class);
    for (State state : State.values()) {
      if (header.containsCounts(state.toString())) {
        counts.put(state, header.getCountsOrDefault(state.toString(), 0));
      }
    }
    return new Overview(
        header.getTimeUs(),
        header.getColumnsList().stream()
            .map(one ->
                new Heading(
                    one.getName(),
                    Kind.valueOf(one.getKind().name().substring(KIND_PREFIX.length())),
                    one.getUnit()))
            .toList(),
        rows,
        header.getTotal(),
        counts,
        header.getUnchecked(),
        NoticeCodec.read(header.getTypedNoticesList()),
        header.getCluster(),
        header.getIncompleteList());
  }
}
