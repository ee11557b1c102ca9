package org.mesohub.observation.station;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Description.Field;

/** Converts between the product's types and those of {@link HistoryOracle}. */
final class HistoryOracleAdapter {
  static final HistoryOracle NONE =
      HistoryOracle.blank(TimeRange.ALL.fromMicros(), TimeRange.ALL.toMicros());

  private HistoryOracleAdapter() {}

  static HistoryOracle apply(HistoryOracle history, Edit edit) {
    long from = edit.period().fromMicros();
    long to = edit.period().toMicros();
    Change change = edit.change();
    if (change instanceof Change.Describe describe) {
      return history.described(
          from,
          to,
          new HistoryOracle.Update(
              Stream.of(Field.values())
                  .collect(Collectors.toMap(Field::name, describe.values()::get)),
              describe.cleared().stream().map(Field::name).collect(Collectors.toSet()),
              describe.identifiers(),
              describe.attributes(),
              describe.keepsHistory()));
    }
    if (change instanceof Change.Sensor s) {
      return history.installed(
          from, to, new HistoryOracle.Instrument(s.variable(), s.height(), s.model(), s.serial()));
    }
    if (change instanceof Change.Note note) {
      return history.noted(new HistoryOracle.Note(from, to, note.text()));
    }
    return change instanceof Change.Remove ? history.removed() : history;
  }

  static RecordHistory expected(HistoryOracle history, StationKey station) {
    return new RecordHistory(
        history.periods().stream().map(HistoryOracleAdapter::period).toList(),
        history.notes().stream().map(note -> edit(note, station)).toList(),
        List.of());
  }

  private static Edit edit(HistoryOracle.Note note, StationKey station) {
    return new Edit(
        station, new TimeRange(note.from(), note.to()), new Change.Note(note.text()), "");
  }

  private static Period period(HistoryOracle.Stretch period) {
    HistoryOracle.Facts facts = period.facts();
    return new Period(
        new TimeRange(period.from(), period.to()),
        Description.from(field -> facts.field(field.name())),
        facts.identifiers(),
        facts.attributes(),
        facts.sensors().stream()
            .map(s -> new Change.Sensor(s.variable(), s.height(), s.model(), s.serial()))
            .toList());
  }
}
