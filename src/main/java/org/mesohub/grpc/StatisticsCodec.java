package org.mesohub.grpc;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.StatsHeader;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.StatsRow;
import org.mesohub.proto.v1.StatsValue;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsOption;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.index.IndexColumn;

/** Statistics to and from {@code mesohub.v1} messages. */
public final class StatisticsCodec {
  private static final String KIND_PREFIX = "INDEX_KIND_";
  private static final String MISMATCH = "StatsRequest lacks a field of StatisticsOptions";

  private StatisticsCodec() {}

  public static StatisticsOptions options(StatsRequest request) {
    var options = new StatisticsOptions();
    options.selection = RequestCodec.selection(request.getSelection());
    options.quality =
        RequestCodec.quality(RequestCodec.ofClient(request.getQuality(), request.getRaw()));
    try {
      for (StatisticsOption one : StatisticsOption.ALL) {
        String getter = "get" + property(one) + (one.isList() ? "List" : "");
        one.set(options, StatsRequest.class.getMethod(getter).invoke(request));
      }
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(MISMATCH, e);
    }
    return options;
  }

  /** A request with the options, but without their selection. */
  public static StatsRequest.Builder request(StatisticsOptions options) {
    var request = StatsRequest.newBuilder();
    try {
      for (StatisticsOption one : StatisticsOption.given(options)) {
        String setter = (one.isList() ? "addAll" : "set") + property(one);
        Class<?> type = one.isList() ? Iterable.class : one.type();
        StatsRequest.Builder.class.getMethod(setter, type).invoke(request, one.get(options));
      }
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(MISMATCH, e);
    }
    return request.setQuality(
        org.mesohub.proto.v1.Quality.valueOf("QUALITY_" + options.quality.name()));
  }

  /** Fields are found by their accessors: loading the descriptors would cost the CLI 0.3 s. */
  private static String property(StatisticsOption option) {
    String proto = option.declared().proto();
    String name = proto.isEmpty() ? option.field().getName() : proto;
    return Character.toUpperCase(name.charAt(0)) + name.substring(1);
  }

  public static StatsHeader.Column column(IndexColumn index) {
    return StatsHeader.Column.newBuilder()
        .setName(index.name())
        .setUnit(index.unit())
        .setIndexKind(StatsHeader.IndexKind.valueOf(KIND_PREFIX + index.kind()))
        .build();
  }

  /** The columns of indices; empty for statistics, and if a kind is unknown. */
  public static List<IndexColumn> indexColumns(StatsHeader header) {
    var columns = new ArrayList<IndexColumn>();
    for (StatsHeader.Column one : header.getColumnsList()) {
      if (one.getIndexKindValue() == 0
          || one.getIndexKind() == StatsHeader.IndexKind.UNRECOGNIZED) {
        return List.of();
      }
      String kind = one.getIndexKind().name().substring(KIND_PREFIX.length());
      columns.add(new IndexColumn(one.getName(), one.getUnit(), IndexColumn.Kind.valueOf(kind)));
    }
    return columns;
  }

  public static StatsRow write(StatisticsRow row, List<Statistic> columns) {
    var message =
        StatsRow.newBuilder()
            .setPeriod(row.period())
            .setZone(row.zone())
            .setStartUs(row.range().fromMicros())
            .setEndUs(row.range().toMicros())
            .setVariable(row.variable())
            .setUnit(row.unit())
            .setCoverage(row.coverage())
            .setBasis(row.basis());
    message.getStationBuilder().setNetwork(row.station().network()).setId(row.station().station());
    for (int i = 0; i < columns.size(); i++) {
      double value = row.values()[i];
      var cell = StatsValue.newBuilder();
      if (Double.isNaN(value)) {
        message.addValues(cell);
      } else {
        message.addValues(
            columns.get(i).measure().isTime()
                ? cell.setTimeUs((long) value)
                : cell.setNumber(value));
      }
    }
    return message.build();
  }

  public static StatisticsRow read(StatsRow row) {
    return new StatisticsRow(
        new StationKey(row.getStation().getNetwork(), row.getStation().getId()),
        row.getPeriod(),
        row.getZone(),
        new TimeRange(row.getStartUs(), row.getEndUs()),
        row.getVariable(),
        row.getUnit(),
        row.getValuesList().stream().mapToDouble(StatisticsCodec::read).toArray(),
        row.getCoverage(),
        row.getBasis());
  }

  private static double read(StatsValue value) {
    return switch (value.getValueCase()) {
      case NUMBER -> value.getNumber();
      case TIME_US -> (double) value.getTimeUs();
      case VALUE_NOT_SET -> Double.NaN;
    };
  }
}
