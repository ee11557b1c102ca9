package org.mesohub.grpc;

import java.time.ZoneId;
import java.util.List;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.wire.ColumnCodec;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.station.Description;
import org.mesohub.proto.v1.StationState;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.overview.Checked;
import org.mesohub.weather.overview.OpenFindings;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.overview.StationStatus;
import org.mesohub.weather.overview.Status;
import org.mesohub.weather.overview.Today;
import org.mesohub.weather.overview.Value;

/** A {@link StationStatus#detached detached} row of an overview, to and from its message. */
final class StationStateCodec {
  private StationStateCodec() {}

  static StationState write(StationStatus row) {
    Status status = row.status();
    var message =
        StationState.newBuilder()
            .setStation(CheckCodec.write(status.key()))
            .addAllDescription(status.listing().description().texts())
            .addAllVariables(status.listing().variables())
            .setState(row.state().toString())
            .setCluster(row.cluster())
            .setIntervalUs(row.intervalMicros())
            .setToday(write(status.today()))
            .setUnchecked(row.unchecked());
    if (status.hasRows()) {
      message.setLastUs(status.lastMicros());
    }
    if (row.maintenanceEndMicros() != Long.MIN_VALUE) {
      message.setMaintenanceEndUs(row.maintenanceEndMicros());
    }
    for (Value value : status.current().values()) {
      message
          .addValuesBuilder()
          .setColumn(ColumnCodec.identity(value.column()))
          .setTimeUs(value.timeMicros())
          .setUnscaled(value.number().unscaled())
          .setScale(value.number().scale());
    }
    List<String> phrases = row.findings();
    if (phrases != null) {
      List<Event> events = OpenFindings.eventsOf(phrases);
      message
          .getFindingsBuilder()
          .addAllFaults(phrases.subList(0, phrases.size() - events.size()))
          .addAllEvents(events.stream().map(CheckCodec::write).toList());
    }
    Checked check = row.checked();
    if (check != null) {
      message
          .getLastCheckBuilder()
          .setFromUs(check.range().fromMicros())
          .setCheckedUs(check.checkedMicros())
          .setFailure(check.failure())
          .setPartial(check.partial());
    }
    return message.build();
  }

  private static StationState.Day.Builder write(Today.Figures today) {
    return StationState.Day.newBuilder()
        .setZone(today.zone().getId())
        .setMin(today.min())
        .setMax(today.max())
        .setTemperatureUnit(today.temperatureUnit())
        .setRain(today.rain())
        .setTrace(today.trace())
        .setRainUnit(today.rainUnit());
  }

  /** Throws for a malformed message. */
  static StationStatus read(StationState message, String sender) {
    Status status =
        Status.detached(
            CheckCodec.read(message.getStation()),
            description(message.getDescriptionList()),
            List.copyOf(message.getVariablesList()),
            message.hasLastUs() ? message.getLastUs() : Long.MIN_VALUE,
            message.getValuesList().stream().map(StationStateCodec::read).toList(),
            read(message.getToday()));
    StationState.LastCheck check = message.getLastCheck();
    return new StationStatus(
        status,
        OverviewRequest.parseStates(List.of(message.getState())).iterator().next(),
        message.getIntervalUs(),
        message.hasFindings() ? read(message.getFindings()) : null,
        message.getUnchecked(),
        message.hasLastCheck()
            ? Checked.withoutEvents(
                check.getFromUs(), check.getCheckedUs(), check.getFailure(), check.getPartial())
            : null,
        message.getCluster().isEmpty() ? sender : message.getCluster(),
        message.hasMaintenanceEndUs() ? message.getMaintenanceEndUs() : Long.MIN_VALUE);
  }

  private static Description description(List<String> texts) {
    Description description = Description.of(texts.toArray(String[]::new));
    for (Description.Field field : Description.Field.values()) {
      String text = description.get(field);
      if (field.isCoordinate() && !text.isEmpty() && !Double.isFinite(Double.parseDouble(text))) {
        throw ApiException.invalid("description: a coordinate is not finite");
      }
    }
    return description;
  }

  private static Value read(StationState.Value value) {
    return new Value(
        ColumnCodec.read(List.of(value.getColumn())).get(0),
        value.getTimeUs(),
        new Decimal(value.getUnscaled(), value.getScale()));
  }

  private static Today.Figures read(StationState.Day day) {
    return new Today.Figures(
        ZoneId.of(day.getZone()),
        day.getMin(),
        day.getMax(),
        day.getTemperatureUnit(),
        day.getRain(),
        day.getTrace(),
        day.getRainUnit());
  }

  private static OpenFindings read(StationState.Findings findings) {
    return new OpenFindings(
        List.copyOf(findings.getFaultsList()),
        findings.getEventsList().stream().map(ResultsCodec::event).toList());
  }
}
