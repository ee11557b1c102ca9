package org.mesohub.grpc;

import java.util.List;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.StatsRow;
import org.mesohub.proto.v1.StatsValue;
import org.mesohub.query.Quality;
import org.mesohub.statistics.Statistic;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.statistics.StatisticsRow;

/** Statistics to and from {@code mesohub.v1} messages. */
public final class StatisticsCodec {
  private StatisticsCodec() {}

  public static StatisticsOptions options(StatsRequest request) {
    var options = new StatisticsOptions();
    options.selection = RequestCodec.selection(request.getSelection());
    options.asOfCommit = request.getAsOfCommit();
    options.from = request.getLocalFrom();
    options.to = request.getLocalTo();
    options.variables = request.getVariablesList();
    options.statistics = request.getStatisticsList();
    options.every = request.getEvery();
    options.zone = request.getZone();
    options.dayStarts = request.getDayStarts();
    options.fromStart = request.getFromStart();
    options.units = request.getUnits();
    options.quality =
        request.getQualityValue() == 0
            ? Quality.REMOVE
            : RequestCodec.quality(request.getQuality());
    options.raw = request.getRaw();
    options.derive = request.getDerive();
    options.minCoverage = request.getMinCoverage();
    options.cadence = request.getCadence();
    options.empty = request.getEmpty();
    options.normals = request.getNormals();
    options.base = request.getBase();
    options.cap = request.getCap();
    options.sectors = request.getSectors();
    options.speeds = request.getSpeedsList();
    options.by = request.getBy();
    options.indices = request.getIndicesList();
    options.basePeriod = request.getBasePeriod();
    options.departure = request.getDeparture();
    options.accumulate = request.getAccumulate();
    options.maxMissing = request.getMaxMissing();
    options.windHeight = request.getWindHeightM();
    return options;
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
