package org.mesohub.api;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.InputTable;
import org.mesohub.format.Question;
import org.mesohub.format.StationRecord;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Notice;

/**
 * How a dry run understood its input, for a client that shows a form. Every list is bounded.
 *
 * @param refusal the error with which a put would fail; empty if the input can be read
 * @param questions what the refusal asks for, as far as it can be answered
 * @param contradictions stated readings that the values contradict
 * @param tables those with distinct headings; a refused one is the first
 * @param sheets of a workbook, including hidden ones
 * @param columns those that have a value in {@code rows}
 * @param rows the first ones
 * @param listed the first entries of a station list
 * @param named the stations that title lines name; a put does not store these names
 * @param stations the first distinct ones
 * @param continued the first stations that have earlier files of the table, and may be its own
 * @param remembered how the earlier files of its station were read
 * @param notice the refusal as data; null if it has no code
 */
public record PutPreview(
    String refusal,
    List<Question> questions,
    List<Question> contradictions,
    List<InputTable> tables,
    List<String> sheets,
    List<Column> columns,
    List<Row> rows,
    List<StationRecord> listed,
    List<StationRecord> named,
    List<StationKey> stations,
    List<StationKey> continued,
    List<Remembered> remembered,
    @Nullable Notice notice) {
  /** A row with one text for each column; empty for no value. */
  public record Row(StationKey station, long timeMicros, List<String> cells) {}
}
