package org.mesohub.format.source.mesowest;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.read.Sentinels;
import org.mesohub.format.source.contract.FusedFields;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.text.CsvFields;
import org.mesohub.format.text.DecimalParser;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.VariableDictionary;

/**
 * Parses rows of the 2018 contract's CSV. Empty, {@code None} and {@code NULL} are absent; -9999 in
 * any spelling is missing. In a file, an unreadable cell costs only itself; the contract's messages
 * can only report whole rows.
 */
public final class CsvRowParser {
  private static final Set<String> ABSENT = Set.of("None", "NULL", "null");

  private final BatchFiller filler;
  private final RejectReporter rejects;
  private final boolean isFile;
  private final CsvFields fields = new CsvFields();
  private final DecimalParser number = new DecimalParser();
  private final List<String> unreadable = new ArrayList<>();
  private final int[] columns;

  /** For the messages of the contract. */
  public CsvRowParser(BatchFiller filler, RejectReporter rejects) {
    this(filler, rejects, false);
  }

  CsvRowParser(BatchFiller filler, RejectReporter rejects, boolean isFile) {
    this.filler = filler;
    this.rejects = rejects;
    this.isFile = isFile;
    this.columns = VariableDictionary.mesowest().stream().mapToInt(filler::column).toArray();
  }

  /** Reads a row after separating its {@link FusedFields}, if it has any. */
  public void repairedRecord(byte[] b, int off, int len, long line) {
    byte[] split = FusedFields.split(b, off, len);
    if (split == null) {
      record(b, off, len, line);
    } else {
      record(split, 0, split.length, line);
    }
  }

  /** Reads a row: one row, one reject, or nothing when blank. */
  public void record(byte[] b, int off, int len, long line) {
    int end = withoutCr(b, off, off + len);
    if (end == off) {
      return;
    }
    unreadable.clear();
    String bad = read(fields.split(b, off, end));
    if (bad != null) {
      rejects.add(line, bad, b, off, end - off);
      return;
    }
    for (int i = 0; i < unreadable.size(); i++) {
      rejects.addCell(line, unreadable.get(i), b, off, end - off);
    }
  }

  /** Puts the fields into a row; returns what is wrong, if anything. */
  private @Nullable String read(int found) {
    if (found < 0) {
      return "a double quote is not closed or stands inside a field";
    }
    if (isBlank(found)) {
      return null; // what spreadsheets make of an empty row
    }
    int size = CsvLayout.NAMES.size();
    int count = found == size + 1 && fields.isEmpty(found - 1) ? found - 1 : found;
    if (count != size && count != CsvLayout.STATION_ROW_FIELDS) {
      return "row has " + count + " fields, expected " + size;
    }
    byte[] b = fields.bytes();
    int timeAt = fields.start(CsvLayout.TIME);
    int timeEnd = fields.end(CsvLayout.TIME);
    long time = Timestamps.parse(b, timeAt, timeEnd - timeAt);
    if (time == Timestamps.INVALID) {
      return isFile && CsvLayout.isHeading(fields.strings())
          ? null
          : "time " + FieldText.quote(b, timeAt, timeEnd) + " is not a date yyyy-MM-dd HH:mm:ss";
    }
    if (time < TimeRange.TIME_MIN_MICROS || time >= TimeRange.TIME_END_MICROS) {
      return "time " + FieldText.quote(b, timeAt, timeEnd) + " is not within 1800 to 2199";
    }
    filler.startRow();
    int values = 0;
    for (int i = CsvLayout.FIRST_VALUE; i < count; i++) {
      values += !isAbsent(i) && value(i) ? 1 : 0;
    }
    return !unreadable.isEmpty() && (!isFile || values == 0) ? unreadable.get(0) : endRow(time);
  }

  private @Nullable String endRow(long time) {
    byte[] b = fields.bytes();
    int network = fields.start(CsvLayout.NETWORK);
    int networkEnd = isAbsent(CsvLayout.NETWORK) ? network : fields.end(CsvLayout.NETWORK);
    if (networkEnd > network
        && (b[networkEnd - 1] > '9')
        && DecimalParser.isNotFinite(b, network, networkEnd)) {
      return "MNET " + FieldText.quote(b, network, networkEnd) + " is not a number";
    }
    return filler.endRow(
        b,
        fields.start(CsvLayout.STATION),
        fields.end(CsvLayout.STATION),
        network,
        networkEnd,
        time);
  }

  /** Puts a cell into the row; returns whether it was readable. */
  private boolean value(int field) {
    byte[] b = fields.bytes();
    int column = columns[field - CsvLayout.FIRST_VALUE];
    int state = number.parse(b, fields.start(field), fields.end(field));
    if (state >= 0 && !Sentinels.isMesoWestMissing(number.unscaled, state)) {
      filler.decimal(column, number.unscaled, state);
    } else if (state >= 0 || (isFile && CellKinds.isMissingWord(fields.string(field)))) {
      filler.missing(column);
    } else {
      unreadable.add(
          FieldText.number(
              CsvLayout.NAMES.get(field), state, b, fields.start(field), fields.end(field)));
      return false;
    }
    return true;
  }

  private boolean isBlank(int count) {
    for (int i = 0; i < count; i++) {
      if (!fields.isEmpty(i)) {
        return false;
      }
    }
    return true;
  }

  private boolean isAbsent(int field) {
    int len = fields.end(field) - fields.start(field);
    return len == 0
        || (len == 4
            && fields.bytes()[fields.start(field)] > '9'
            && ABSENT.contains(fields.string(field)));
  }

  private static int withoutCr(byte[] b, int off, int end) {
    int to = end;
    while (to > off && (b[to - 1] == '\r' || b[to - 1] == ' ')) {
      to--;
    }
    return to;
  }
}
