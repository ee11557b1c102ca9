package org.mesohub.grpc;

import java.util.List;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NoticeCodec;
import org.mesohub.grpc.wire.ColumnCodec;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Audience;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.CheckEvent;
import org.mesohub.proto.v1.CheckFinding;
import org.mesohub.proto.v1.Station;
import org.mesohub.proto.v1.UncheckedValues;
import org.mesohub.weather.check.Check;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.check.Unchecked;

/** The messages of {@code mesohub.v1.CheckService}. */
public final class CheckCodec {
  private CheckCodec() {}

  public static CheckEvent write(Event event) {
    List<CheckFinding> findings = event.findings().stream().map(CheckCodec::write).toList();
    return CheckEvent.newBuilder()
        .setStation(write(event.cause().station()))
        .setFromUs(event.fromMicros())
        .setToUs(event.toMicros())
        .addAllVariables(event.variables())
        .setCheck(findings.get(0).getCheck())
        .setText(event.text())
        .setNotice(NoticeCodec.write(event.notice(), Audience.COMMAND))
        .addAllNeighbours(findings.get(0).getNeighboursList())
        .setOngoing(event.ongoing())
        .addAllFindings(findings)
        .build();
  }

  private static CheckFinding write(Finding one) {
    var message =
        CheckFinding.newBuilder()
            .setColumn(ColumnCodec.identity(one.column()))
            .setCheck(one.check().toString())
            .setFromUs(one.fromMicros())
            .setToUs(one.toMicros())
            .setRows(one.rows())
            .setValue(one.value())
            .setNext(one.next())
            .setExpected(one.expected())
            .addAllNeighbours(one.neighbours().stream().map(CheckCodec::write).toList())
            .setEvidence(one.evidence());
    if (one.wrong() != null) {
      message.setWrongFromUs(one.wrong().fromMicros()).setWrongToUs(one.wrong().toMicros());
    }
    return message.build();
  }

  public static UncheckedValues write(Unchecked one) {
    return UncheckedValues.newBuilder()
        .setStation(write(one.station()))
        .setColumn(ColumnCodec.identity(one.column()))
        .setCheck(one.check().toString())
        .setReason(one.reason().toString())
        .setFromUs(one.fromMicros())
        .setToUs(one.toMicros())
        .setRows(one.rows())
        .build();
  }

  static Station write(StationKey key) {
    return Station.newBuilder().setNetwork(key.network()).setId(key.station()).build();
  }

  public static Event read(CheckEvent event) {
    var findings = event.getFindingsList().stream().map(one -> read(event.getStation(), one));
    Notice notice =
        event.hasNotice() ? NoticeCodec.read(event.getNotice()) : Notice.warning(event.getText());
    return new Event(findings.toList(), event.getOngoing(), event.getText(), notice);
  }

  private static Finding read(Station station, CheckFinding one) {
    return new Finding(
        read(station),
        ColumnCodec.read(List.of(one.getColumn())).get(0),
        named(Check.values(), one.getCheck()),
        one.getFromUs(),
        one.getToUs(),
        one.getRows(),
        one.getValue(),
        one.getNext(),
        one.getExpected(),
        one.getNeighboursList().stream().map(CheckCodec::read).toList(),
        one.getEvidence(),
        one.hasWrongFromUs() ? new TimeRange(one.getWrongFromUs(), one.getWrongToUs()) : null);
  }

  public static Unchecked read(UncheckedValues one) {
    return new Unchecked(
        read(one.getStation()),
        ColumnCodec.read(List.of(one.getColumn())).get(0),
        named(Check.values(), one.getCheck()),
        named(Unchecked.Reason.values(), one.getReason()),
        one.getFromUs(),
        one.getToUs(),
        one.getRows());
  }

  static StationKey read(Station station) {
    if (station.getId().isEmpty()) {
      throw ApiException.invalid("station: a result names no station");
    }
    return new StationKey(station.getNetwork(), station.getId());
  }

  private static <T> T named(T[] known, String name) {
    return Stream.of(known)
        .filter(one -> one.toString().equals(name))
        .findAny()
        .orElseThrow(
            () -> ApiException.invalid("unknown check result '" + name + "'; upgrade this client"));
  }
}
