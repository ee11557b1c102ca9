package org.mesohub.format.table.layout.mapped;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.format.text.CsvFields;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Verdict;

/** A mapped value with the flags that the lines {@code flag} and {@code traceFlag} locate. */
final class FlaggedField implements FieldReader {
  private static final Pattern PART = Pattern.compile("(.+) part ([1-9])");
  private static final String ANY = "*";

  /**
   * Where a flag is.
   *
   * @param index -1 for nowhere
   * @param part from 1, among the cell's comma-separated parts; 0 for the whole cell
   */
  private record Source(int index, int part) {
    String read(TableRow row) {
      CsvFields fields = row.fields();
      if (index < 0 || index >= row.count()) {
        return "";
      }
      byte[] b = fields.bytes();
      int from = fields.start(index);
      int to = fields.end(index);
      for (int i = from, seen = 1; part > 0 && i <= to; i++) {
        if (i == to || b[i] == ',') {
          if (seen++ == part) {
            to = i;
            break;
          }
          from = Math.min(i + 1, to);
        }
      }
      return from == to ? "" : new String(b, from, to - from, StandardCharsets.UTF_8).strip();
    }
  }

  private final NumberField value;
  private final int index;
  private final Column flags;
  private final Source quality;
  private final Source trace;
  private final List<String> traceFlags;
  private final Map<String, Verdict> verdicts;
  private int slot = -1;

  FlaggedField(ColumnMapping mapping, Table table, int index, Column column, NumberField value) {
    this.value = value;
    this.index = index;
    this.flags = VariableDictionary.flags(column);
    this.quality = source(mapping.codes().flag(), table, index, mapping.isLong());
    this.trace = source(mapping.codes().traceFlag(), table, index, mapping.isLong());
    this.traceFlags = mapping.codes().traceFlags();
    this.verdicts = mapping.flags().all();
  }

  /** The column whose heading has the value's in place of the *, or else the next if it matches. */
  private static Source source(String reference, Table table, int index, boolean isLong) {
    if (reference.isEmpty()) {
      return new Source(-1, 0);
    }
    Matcher parted = PART.matcher(reference);
    boolean hasPart = parted.matches();
    String pattern = hasPart ? parted.group(1) : reference;
    int found =
        isLong || pattern.contains(ANY)
            ? References.find(table, pattern.replace(ANY, table.name(index)))
            : -1;
    if (found < 0
        && index + 1 < table.width()
        && Glob.matchesAny(Glob.alternatives(pattern), table.name(index + 1))) {
      found = index + 1;
    }
    return new Source(found, hasPart ? Integer.parseInt(parted.group(2)) : 0);
  }

  /** The columns that it reads flags from. */
  List<Integer> indexes() {
    return Stream.of(quality.index, trace.index).filter(at -> at >= 0).toList();
  }

  @Override
  public void read(TableRow row, CellWriter out) {
    if (!traceFlags.contains(trace.read(row)) || !value.writeTrace(out)) {
      value.read(row, out);
    }
    String code = row.fields().isEmpty(index) ? "" : quality.read(row);
    if (!code.isEmpty()) {
      if (slot < 0) {
        slot = out.slot(flags);
      }
      Verdict verdict = verdicts.getOrDefault(code, verdicts.getOrDefault(ANY, Verdict.PASSED));
      out.text(slot, flags.variable(), verdict.flag(code));
    }
  }

  @Override
  public void finish() {
    value.finish();
  }
}
