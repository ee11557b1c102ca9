package org.mesohub.format;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.WholeReports;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/** Takes what a {@link FormatReader} reads, in input order. Called on the reading thread. */
public interface RowSink {
  /** Rows, in input order; never empty. The batch belongs to the sink. */
  void batch(ObservationBatch batch);

  /** A row that cannot be read; the rows around it are not affected. */
  void reject(Reject reject);

  /** A cell that cannot be read; the rest of its row is delivered. */
  default void rejectCell(Reject reject) {}

  /** How the input was understood, such as the meaning of a column. May be repeated. */
  default void note(String text) {}

  default void note(Notice notice) {
    note(notice.text());
  }

  /** How a table's columns were understood. The supplier is valid only during the call. */
  default void table(Supplier<InputTable> table) {}

  /** How the columns of a table with headings are read. */
  default void sensors(TableSensors table) {}

  /** The stations of all rows of a table, up to {@link TableSensors#STATIONS_MAX}, at its end. */
  default void stations(SensorRecords.TableKey table, Set<String> ids) {}

  /** How a heading or field is read, before its rows. It may be reported repeatedly. */
  default void reads(ReadField field) {}

  /** A field whose values hold. It may be reported repeatedly. */
  default void held(HeldField field) {}

  /** The names of all sheets of a workbook, before any of them is read. */
  default void sheets(List<String> names) {}

  /** An assumption or alteration that the sender should check. May be repeated. */
  default void warn(String text) {}

  default void warn(Notice notice) {
    warn(notice.text());
  }

  /** A question that did not refuse the table with these headings. May be repeated. */
  default void proposed(List<String> headings, Question question) {
    warn(question.warning());
  }

  /** Reports how many questions of a table were not {@link #proposed}, as it has too many. */
  default void omittedQuestions(int count) {
    warn(Question.omitted(count));
  }

  /** Reports, before the rows, that the proposal is taken as the answer. */
  default void accepted(Question question) {
    warn(PutCode.PROPOSAL_ACCEPTED.of(question.notice(), question.describe(question.proposal())));
  }

  /** The question that a column would raise if its reading were not stated; a warning follows. */
  default void contradicted(Question question) {}

  /** The name that a table of observations gives its station. May be repeated. */
  default void named(StationRecord station) {}

  /** Reports that an option was used, or that the input agrees with it. May be repeated. */
  default void applied(ReadOption option) {}

  /**
   * Reports, before the rows, that an earlier put of the input may have stored the values of {@code
   * current} in another column, so that this one can withdraw them there.
   */
  default void moved(Column former, Column current) {}

  /** Reports, before the rows, that they replace stored reports wholly, and by which rules. */
  default void wholeReports(WholeReports rules) {}

  /**
   * Reports, before the rows, that they must not overwrite a row with a higher correction number.
   */
  default void numberedCorrections() {}

  /**
   * Announces that the reader is about to hold large buffers, of this many bytes in all, until its
   * input ends. The sink may throw when it has no memory for them.
   */
  default void reserve(long bytes) {}

  /**
   * Reports work that may yield no rows. A reader calls it every few milliseconds in a loop whose
   * length the input's size does not bound. The sink may block, or throw to abort the input.
   *
   * @param unpackedBytes produced by decompression or conversion since the last call; may be 0
   */
  default void checkpoint(long unpackedBytes) {}

  /** Stations of a station list, in input order; never empty. */
  default void stations(List<StationRecord> stations) {
    throw new FormatException(
        "this is a station list, not observations; pass it to a sink that accepts stations");
  }
}
