package org.mesohub.format.table.layout.columns;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TextField;
import org.mesohub.format.table.heading.CfFlags;
import org.mesohub.format.table.mapping.FlagCodes;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Verdict;
import org.mesohub.observation.notice.PutCode;

/**
 * Reads the quality flags of a table. A code is stored with its {@link Verdict} where a mapping
 * declares one, or where it would be mistaken for Synoptic's. Assumed verdicts are reported.
 *
 * <p>In a numbered network, whose flags are taken for Synoptic's, a table's 1 is stored as {@code
 * passed:1}. The exception is a table that may be Mesohub's own output of Synoptic's checks, in
 * which no flag is 0.
 */
public final class FlagFields {
  private static final int CODES_SHOWN_MAX = 12;
  private static final int CODES_CACHED_MAX = 1_024;

  private final Table table;
  private final FlagCodes declared;
  private final KeyField network;
  private final ToIntFunction<String> position;
  private final Set<String> used = new HashSet<>();
  private final Set<Integer> foreign = new HashSet<>();

  /**
   * @param position of the column that a mapping names
   */
  public FlagFields(
      Table table, FlagCodes declared, KeyField network, ToIntFunction<String> position) {
    this.table = table;
    this.declared = declared;
    this.network = network;
    this.position = position;
  }

  public static boolean holdsFlags(Column column) {
    return column.kind() == ValueKind.TEXT && PlainNames.flagged(column.variable()) != null;
  }

  /**
   * Flags that fit no column of a table take the level, sensor and interval of the only column of
   * their variable. Any other column stays as it is.
   */
  public static Column aligned(Column column, Collection<Column> all) {
    if (!holdsFlags(column)) {
      return column;
    }
    List<Column> fitting =
        all.stream()
            .map(VariableDictionary::flags)
            .filter(flags -> flags.variable().equals(column.variable()))
            .toList();
    return fitting.size() == 1 && !all.contains(fitting.get(0)) ? fitting.get(0) : column;
  }

  /** Notes that a column's heading is the source's own, so its codes are not those of MADIS. */
  public void markForeign(int index) {
    foreign.add(index);
  }

  private String network(TableRow row) {
    String id = network.id(row);
    return id.isEmpty() ? table.context().options().defaultNetwork() : id;
  }

  /**
   * @param isExported whether the flags may be Mesohub's own output, whose verdicts must stay
   */
  public FieldReader field(int index, TextField texts, boolean isExported) {
    String name =
        declared.byColumn().keySet().stream()
            .filter(one -> position.applyAsInt(one) == index)
            .findFirst()
            .orElse("");
    used.add(name);
    return new Flags(
        index,
        texts,
        declared.byColumn().getOrDefault(name, declared.all()),
        isExported && !foreign.contains(index));
  }

  /** Refuses codes that were declared for no column of flags. */
  public void checkUsed() {
    for (String name : declared.byColumn().keySet()) {
      if (!used.contains(name)) {
        throw unused("'" + name + "', which is no column of flags");
      }
    }
    if (!declared.all().isEmpty() && used.isEmpty()) {
      throw unused("a table without a column of flags");
    }
  }

  public static FormatException unused(String target) {
    return new FormatException(
        "the mapping has 'failed' or 'passed' for %s; map the flags as in 'air_temperature_qc = COLUMN', or remove the line"
            .formatted(target));
  }

  /** What the stored form of a flag depends on. */
  private record Cell(String text, boolean atSynoptic, boolean isExported) {}

  private final class Flags implements FieldReader {
    private final int index;
    private final TextField texts;
    private final Map<String, Verdict> codes;
    private final boolean isExported;
    private final Map<Cell, String> stored = new HashMap<>();

    /** The networks whose flags in the sample are not Synoptic's. */
    private final Set<String> notSynoptic = new HashSet<>();

    private final SortedSet<String> unknown = new TreeSet<>();
    private final SortedSet<String> assumed = new TreeSet<>();
    private final SortedSet<String> unsummed = new TreeSet<>();

    Flags(int index, TextField texts, Map<String, Verdict> codes, boolean isExported) {
      this.index = index;
      this.texts = texts;
      this.codes = codes;
      this.isExported = isExported;
      boolean isTyped = table.name(index).endsWith("!text");
      table.rows().stream()
          .collect(
              Collectors.groupingBy(
                  FlagFields.this::network,
                  Collectors.mapping(row -> row.cell(index), Collectors.toSet())))
          .forEach((id, cells) -> {
            // Synoptic has no check 0, and no flag for a value that passes.
            if (cells.contains("0") || (!isTyped && cells.contains("1") && !cells.contains(""))) {
              notSynoptic.add(id);
            }
          });
    }

    @Override
    public void read(TableRow row, CellWriter out) {
      if (row.fields().isEmpty(index)) {
        return;
      }
      String cell = row.fields().string(index);
      String id = Character.isDigit(cell.charAt(0)) ? network(row) : "";
      if (stored.size() > CODES_CACHED_MAX) {
        stored.clear();
      }
      var key = new Cell(cell, Verdict.isSynoptic(id), isExported && !notSynoptic.contains(id));
      texts.write(
          stored.computeIfAbsent(key, one -> flag(one.text, one.atSynoptic, one.isExported)), out);
    }

    private String flag(String cell, boolean atSynoptic, boolean keepsVerdict) {
      String code = CfFlags.plain(Verdict.code(cell));
      Verdict listed = codes.getOrDefault(code, codes.get(code.toLowerCase(Locale.ROOT)));
      if (listed != null) {
        return listed.flag(code);
      }
      if (texts.isMissing(cell)
          || Verdict.stated(cell) != Verdict.UNKNOWN
          || Verdict.ofWords(cell) != Verdict.UNKNOWN) {
        return cell;
      }
      if (codes.containsValue(Verdict.FAILED)) {
        return Verdict.PASSED.flag(code);
      }
      if (Verdict.isEstimate(cell)) {
        return cell;
      }
      Verdict verdict = Verdict.of(cell, atSynoptic);
      if (verdict == Verdict.PASSED && texts.marksMadis(cell)) {
        add(unsummed, cell);
        return cell;
      }
      boolean isLetter = Character.isLetter(cell.charAt(0));
      if (keepsVerdict && isLetter && verdict != Verdict.UNKNOWN) {
        return cell;
      }
      if (verdict == Verdict.FAILED && (keepsVerdict || (isLetter && !foreign.contains(index)))) {
        add(assumed, cell);
        return cell;
      }
      add(unknown, cell);
      return verdict == Verdict.FAILED ? Verdict.PASSED.flag(cell) : cell;
    }

    private static void add(Set<String> shown, String code) {
      if (shown.size() <= CODES_SHOWN_MAX) {
        shown.add(code);
      }
    }

    @Override
    public void finish() {
      report(unknown, "have no known meaning, so their values pass");
      report(assumed, "are read as those of MADIS or Synoptic, so their values fail");
      report(
          unsummed,
          "are read as those of MADIS, whose amounts have no known period, so totals leave them out");
    }

    private void report(Set<String> shown, String consequence) {
      if (shown.isEmpty()) {
        return;
      }
      String list =
          shown.stream()
              .limit(CODES_SHOWN_MAX)
              .map(FieldText::quote)
              .collect(Collectors.joining(", ", "", shown.size() > CODES_SHOWN_MAX ? ", ..." : ""));
      table.warn(PutCode.FLAG_CODES_UNKNOWN.of(list, table.name(index), consequence));
    }
  }
}
