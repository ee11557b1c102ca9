package org.mesohub.format.read;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.format.HeldField;
import org.mesohub.format.InputTable;
import org.mesohub.format.Question;
import org.mesohub.format.ReadField;
import org.mesohub.format.ReadOption;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.format.SensorRecords;
import org.mesohub.format.StationRecord;
import org.mesohub.format.TableSensors;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.WholeReports;
import org.mesohub.observation.notice.Notice;

/** The base of sink decorators: forwards every call. */
public abstract class ForwardingSink implements RowSink {
  private final RowSink sink;

  protected ForwardingSink(RowSink sink) {
    this.sink = sink;
  }

  @Override
  public void batch(ObservationBatch batch) {
    sink.batch(batch);
  }

  @Override
  public void reject(Reject reject) {
    sink.reject(reject);
  }

  @Override
  public void rejectCell(Reject reject) {
    sink.rejectCell(reject);
  }

  @Override
  public void note(String text) {
    sink.note(text);
  }

  @Override
  public void note(Notice notice) {
    sink.note(notice);
  }

  @Override
  public void table(Supplier<InputTable> table) {
    sink.table(table);
  }

  @Override
  public void sheets(List<String> names) {
    sink.sheets(names);
  }

  @Override
  public void contradicted(Question question) {
    sink.contradicted(question);
  }

  @Override
  public void named(StationRecord station) {
    sink.named(station);
  }

  @Override
  public void warn(String text) {
    sink.warn(text);
  }

  @Override
  public void warn(Notice notice) {
    sink.warn(notice);
  }

  @Override
  public void proposed(List<String> headings, Question question) {
    sink.proposed(headings, question);
  }

  @Override
  public void omittedQuestions(int count) {
    sink.omittedQuestions(count);
  }

  @Override
  public void accepted(Question question) {
    sink.accepted(question);
  }

  @Override
  public void applied(ReadOption option) {
    sink.applied(option);
  }

  @Override
  public void moved(Column former, Column current) {
    sink.moved(former, current);
  }

  @Override
  public void wholeReports(WholeReports rules) {
    sink.wholeReports(rules);
  }

  @Override
  public void numberedCorrections() {
    sink.numberedCorrections();
  }

  @Override
  public void reserve(long bytes) {
    sink.reserve(bytes);
  }

  @Override
  public void checkpoint(long unpackedBytes) {
    sink.checkpoint(unpackedBytes);
  }

  @Override
  public void stations(List<StationRecord> stations) {
    sink.stations(stations);
  }

  @Override
  public void stations(SensorRecords.TableKey table, Set<String> ids) {
    sink.stations(table, ids);
  }

  @Override
  public void sensors(TableSensors table) {
    sink.sensors(table);
  }

  @Override
  public void reads(ReadField field) {
    sink.reads(field);
  }

  @Override
  public void held(HeldField field) {
    sink.held(field);
  }
}
