package org.mesohub.format.table;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReadOption;
import org.mesohub.format.text.CsvFields;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.PutCode;

/**
 * The station or network of each row: from columns, or else a constant. Ids cannot contain blanks,
 * so these become underscores, with a warning.
 */
public final class KeyField {
  /** More than any valid id has, so that a longer one is still rejected as too long. */
  static final int BYTES_MAX = StationKey.ID_BYTES_MAX + 1;

  private static final List<byte[]> NO_ID =
      List.of("None", "NULL", "null", "NaN", "#N/A").stream()
          .map(word -> word.getBytes(StandardCharsets.US_ASCII))
          .toList();

  private final TableContext context;
  private final boolean isStation;
  private final int[] indexes;
  private final byte[] constant;
  private final byte[] given;
  private String joint = " ";
  private @Nullable Function<TableRow, String> computed;
  private int[] digitsMin = {};
  private boolean isReplaceable;
  private byte @Nullable [] replaced;
  private byte[] replacement = {};
  private boolean isFromDataFrame;
  private boolean warnedOfFraction;
  private boolean usedGiven;
  private boolean warned;
  private boolean warnedOfExponent;

  private KeyField(TableContext context, boolean isStation, int[] indexes, String constant) {
    this.context = context;
    this.isStation = isStation;
    this.indexes = indexes;
    this.constant = constant.strip().getBytes(StandardCharsets.UTF_8);
    this.given = (isStation ? context.settings().station() : "").getBytes(StandardCharsets.UTF_8);
  }

  /** Stations from columns, which are joined; where these are empty, the sender's station. */
  public static KeyField station(TableContext context, int... indexes) {
    return new KeyField(context, true, indexes, context.settings().station());
  }

  /** Stations computed from each row; where the result is empty, the sender's station. */
  public static KeyField station(TableContext context, Function<TableRow, String> id) {
    KeyField field = station(context);
    field.computed = id;
    return field;
  }

  /** One station for all rows. */
  public static KeyField station(TableContext context, String id) {
    return new KeyField(context, true, new int[0], id);
  }

  /** Networks from columns; where there are none or these are empty, the default network. */
  public static KeyField network(TableContext context, int... indexes) {
    return new KeyField(context, false, indexes, context.settings().network());
  }

  /** Sets what stands between the cells of several columns. */
  public KeyField joinedBy(String text) {
    joint = text;
    return this;
  }

  /**
   * Gives the number in each column at least these digits and no other leading zeros, and joins the
   * columns without a blank.
   */
  public KeyField withDigits(List<Integer> least) {
    digitsMin = least.stream().mapToInt(Integer::intValue).toArray();
    return this;
  }

  /** Lets the sender's station rename the only station of a table. */
  public KeyField replaceable() {
    isReplaceable = given.length > 0;
    return this;
  }

  /** Reads ids as R and pandas write them: NA or NaN for none, and 433.0 for 433. */
  public KeyField fromDataFrame() {
    isFromDataFrame = true;
    return this;
  }

  public String id(TableRow row) {
    byte[] id = new byte[BYTES_MAX];
    return new String(id, 0, write(row, id, 0), StandardCharsets.UTF_8);
  }

  /** Writes the id of a row, at most {@link #BYTES_MAX} bytes; returns where it ends. */
  int write(TableRow row, byte[] out, int at) {
    int end = at;
    if (computed != null) {
      byte[] id = computed.apply(row).getBytes(StandardCharsets.UTF_8);
      end = copy(id, 0, id.length, out, at);
    } else if (digitsMin.length > 0) {
      for (int i = 0; i < indexes.length && indexes[i] < row.count(); i++) {
        end = pad(row.fields(), i, out, end, at + BYTES_MAX);
      }
    } else if (indexes.length == 1 && indexes[0] < row.count()) {
      CsvFields fields = row.fields();
      int from = fields.start(indexes[0]);
      int to = withoutZeroFraction(fields.bytes(), from, fields.end(indexes[0]));
      end = isNoId(fields.bytes(), from, to) ? at : copy(fields.bytes(), from, to, out, at);
    } else if (indexes.length > 1) {
      List<String> parts = Arrays.stream(indexes).mapToObj(row::cell).toList();
      byte[] joined = String.join(joint, parts).getBytes(StandardCharsets.UTF_8);
      end = copy(joined, 0, joined.length, out, at);
    }
    if (end == at) {
      end = copy(constant, 0, constant.length, out, at);
      if (Arrays.equals(constant, given)) {
        noteGiven();
      }
    } else if (isReplaceable) {
      end = replace(out, at, end);
    } else if (!usedGiven && Arrays.equals(out, at, end, given, 0, given.length)) {
      noteGiven();
    }
    return end;
  }

  private int pad(CsvFields fields, int part, byte[] out, int at, int limit) {
    byte[] b = fields.bytes();
    int from = fields.start(indexes[part]);
    int to = fields.end(indexes[part]);
    int digits = digitsMin[Math.min(part, digitsMin.length - 1)];
    boolean isNumber = from < to;
    for (int i = from; i < to; i++) {
      isNumber &= b[i] >= '0' && b[i] <= '9';
    }
    while (isNumber && to - from > digits && b[from] == '0') {
      from++;
    }
    int end = at;
    for (int i = isNumber ? Math.min(from, to - digits) : from; i < to && end < limit; i++) {
      out[end++] = i < from ? (byte) '0' : b[i] == ' ' ? (byte) '_' : b[i];
    }
    return end;
  }

  private int replace(byte[] out, int at, int end) {
    byte[] first = replaced;
    if (first == null) {
      first = Arrays.copyOfRange(out, at, end);
      replaced = first;
      String own = new String(first, StandardCharsets.UTF_8);
      String station = context.settings().station();
      boolean agrees = own.replaceFirst("^0+", "").equals(station.replaceFirst("^0+", ""));
      replacement = agrees ? first : constant;
      if (!agrees) {
        context.note("the file's station %s is stored as %s".formatted(own, station));
      }
      noteGiven();
    } else if (!Arrays.equals(out, at, end, first, 0, first.length)) {
      throw new FormatException(
          "--station was given, but the rows name several stations; nothing was stored: put it without --station",
          PutCode.STATIONS_ARE_NAMED.of());
    }
    return copy(replacement, 0, replacement.length, out, at);
  }

  private void noteGiven() {
    if (!usedGiven && isStation) {
      context.sink().applied(ReadOption.STATION);
    }
    usedGiven = true;
  }

  private int withoutZeroFraction(byte[] b, int from, int to) {
    if (!isFromDataFrame || to - from < 3 || b[to - 1] != '0' || b[to - 2] != '.') {
      return to;
    }
    for (int i = from; i < to - 2; i++) {
      if (b[i] < '0' || b[i] > '9') {
        return to;
      }
    }
    if (!warnedOfFraction) {
      warnedOfFraction = true;
      String id = new String(b, from, to - 2 - from, StandardCharsets.US_ASCII);
      context.warn("the id '%s.0' is stored as '%s', and others likewise".formatted(id, id));
    }
    return to - 2;
  }

  private boolean isNoId(byte[] b, int from, int to) {
    if (isFromDataFrame && to - from >= 2 && b[from] == 'N') {
      boolean isNa = to - from == 2 && b[from + 1] == 'A';
      if (isNa || (to - from == 3 && b[from + 1] == 'a' && b[from + 2] == 'N')) {
        return true;
      }
    }
    if (to - from < 3 || to - from > 4 || (isStation && b[from] != '#')) {
      return false;
    }
    for (byte[] word : NO_ID) {
      if (Arrays.equals(b, from, to, word, 0, word.length)) {
        return true;
      }
    }
    return false;
  }

  private int copy(byte[] b, int start, int end, byte[] out, int at) {
    int from = start;
    int to = end;
    while (blankLength(b, from, to) > 0) {
      from += blankLength(b, from, to);
    }
    while (to > from && (b[to - 1] == ' ' || (to - from > 1 && blankLength(b, to - 2, to) == 2))) {
      to -= b[to - 1] == ' ' ? 1 : 2;
    }
    int written = at;
    boolean altered = false;
    for (int i = from; i < to && written - at < BYTES_MAX; ) {
      int blank = blankLength(b, i, to);
      altered |= blank > 0;
      out[written++] = blank > 0 ? (byte) '_' : b[i];
      i += Math.max(blank, 1);
    }
    if (written - at > 4 && out[written - 3] == '+' && out[written - 4] == 'E') {
      warnOfExponent(new String(out, at, written - at, StandardCharsets.UTF_8));
    }
    if (altered && !warned && written - at < BYTES_MAX) {
      warned = true;
      context.warn(
          "ids cannot contain spaces: %s '%s' is stored as '%s'%s"
              .formatted(
                  isStation ? "station" : "network",
                  new String(b, from, to - from, StandardCharsets.UTF_8),
                  new String(out, at, written - at, StandardCharsets.UTF_8),
                  indexes.length == 0 ? "" : ", and others likewise"));
    }
    return written;
  }

  private void warnOfExponent(String id) {
    if (!warnedOfExponent && CellKinds.isNumber(id)) {
      warnedOfExponent = true;
      context.warn(
          "the id '%s' is a number that a spreadsheet has rounded, so several stations may share it; save that column as text"
              .formatted(id));
    }
  }

  /** Bytes of a space or a no-break space at a position; 0 for anything else. */
  private static int blankLength(byte[] b, int at, int to) {
    if (at >= to) {
      return 0;
    }
    if (b[at] == ' ') {
      return 1;
    }
    return b[at] == (byte) 0xC2 && at + 1 < to && b[at + 1] == (byte) 0xA0 ? 2 : 0;
  }
}
