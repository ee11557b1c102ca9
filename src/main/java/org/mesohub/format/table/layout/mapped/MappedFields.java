package org.mesohub.format.table.layout.mapped;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.FieldChanges.UnitSource;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReadField;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.SuspectCodes;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableEvidence;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TextField;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.FlagFields;
import org.mesohub.format.table.layout.columns.StatedUnit;
import org.mesohub.format.table.layout.columns.WeewxColumns;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.format.table.mapping.Target.Style;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.PutCode;

/** Makes the field of a mapped column. Cells are decoded as the table's layout writes them. */
final class MappedFields {
  /** The overflow of a logger's two-byte numbers; the negative ones are missing in every table. */
  private static final List<String> OVERFLOW = List.of("7999", "6999");

  private static final List<String> BELOW_OVERFLOW = List.of("K", "%", "m/s", "deg", "V", "W/m2");

  private static final int UNIT_CELLS_MAX = 100;

  final FlagFields flags;
  final TableEvidence evidence;
  private final FoundTable found;
  private final Table table;
  private final TableContext context;
  private final ColumnMapping mapping;
  private final UsedColumns columns;
  private final @Nullable TableLayout layout;
  private final AliasColumns aliases;
  private final boolean hasLayout;
  private final boolean isWeewx;

  /**
   * @param layout the provider's, if the table has one
   */
  MappedFields(
      FoundTable found, ColumnMapping mapping, UsedColumns columns, @Nullable TableLayout layout) {
    this.found = found;
    this.table = found.table;
    this.context = table.context();
    this.mapping = mapping;
    this.columns = columns;
    this.layout = layout;
    this.isWeewx = WeewxColumns.isArchive(table);
    this.evidence = new TableEvidence(table);
    this.hasLayout = mapping.layout() != ColumnMapping.Layout.UNSTATED;
    this.aliases =
        new AliasColumns(table, found.export.mayBeHttpTable() ? mapping.targets() : List.of());
    this.flags =
        new FlagFields(
            table,
            mapping.flags(),
            KeyField.network(context, columns.indexes(Role.NETWORK)),
            name -> References.find(table, name));
  }

  FieldReader field(int index, Target target) {
    Column column = target.column();
    String reference = target.reference();
    if (found.corrections == null && setting(mapping.scales(), index, reference) == null) {
      checkUnit(index, column);
    }
    boolean isCustomized = columnSettings().anyMatch(one -> setting(one, index, reference) != null);
    FieldReader ofLayout =
        layout == null || isCustomized ? null : layout.mappedField(table, index, column);
    if (ofLayout != null) {
      report(sensor(index, target, null));
      return ofLayout;
    }
    boolean mayBeText =
        column.kind() == ValueKind.DECIMAL
            && VariableDictionary.variable(column.variable()).isEmpty()
            && (target.style() == Style.OWN
                || (!hasLayout
                    && !isCustomized
                    && column.unit().isEmpty()
                    && table.values(index).stream().noneMatch(CellKinds::isNumber)));
    return aliases.withoutCopies(
        index,
        column,
        mayBeText
            ? Fields.inferred(
                table, index, kind -> planned(index, target.with(ofKind(column, kind))))
            : planned(index, target));
  }

  private void checkUnit(int index, Column column) {
    UnitNames.code(table.heading(index).unit(), column.unit())
        .filter(unit -> !Units.conversion(unit, column.unit()).isIdentity())
        .ifPresent(unit ->
            context.warn(
                PutCode.MAPPING_UNIT_USED.of(
                    table.name(index), new Argument.Unit(unit), new Argument.Unit(column.unit()))));
  }

  /** In a plain table, text does not cover the rows' period. */
  private Column ofKind(Column column, ValueKind kind) {
    boolean isTimeless = kind == ValueKind.TEXT && isPlain() && mapping.timing().isDaily();
    return ColumnGuess.ofKind(isTimeless ? column.withInterval(0) : column, kind);
  }

  private boolean isPlain() {
    return mapping.layout() == ColumnMapping.Layout.PLAIN;
  }

  private FieldReader planned(int index, Target target) {
    if (hasLayout && target.style() != Style.VERBATIM) {
      found.report.column(index, target.column());
    }
    found.planned.accept(target.column(), index);
    if (target.column().kind() != ValueKind.TEXT) {
      context.numbers().observe(table.values(index));
    }
    FieldReader field = named(table.name(index), index, target);
    return isWeewx
        ? WeewxColumns.checked(
            table,
            index,
            target.column(),
            setting(mapping.scales(), index, target.reference()),
            field)
        : field;
  }

  /** The field of a target whose kind is settled, with a name for messages. */
  FieldReader named(String name, int index, Target target) {
    Column column = target.column();
    String reference = target.reference();
    if (column.kind() == ValueKind.TEXT) {
      report(sensor(index, target, null));
      return texts(name, index, target);
    }
    BigDecimal scale = corrected(ColumnMapping::scales, index, reference);
    FieldReader usual = numbers(name, index, target, scale, true);
    MappingOverrides given = found.corrections;
    SensorRecord planned = sensor(index, target, scale);
    if (given == null || found.export.isCertain()) {
      report(planned);
      return usual;
    }
    ColumnTable.Entry use = given.use(mapping.isLong() ? -1 : index, reference);
    boolean isMapped = use != null && use.origin().isSender();
    FieldChanges changes =
        isMapped ? FieldChanges.NONE : context.recall().changes().of(reference, column);
    Integer unitIndex = isMapped || scale != null ? null : given.unitColumns.get(index);
    if (changes.isEmpty() && unitIndex == null) {
      report(planned);
      return usual;
    }
    UnitSource unit =
        !hasLayout || statedUnit(index, reference).confirms(column)
            ? UnitSource.TABLE
            : UnitSource.NONE;
    Map<String, String> codes = new HashMap<>();
    SensorRecord recalled = given.recalled(reference);
    String inRows =
        mapping.isLong() ? statedUnit(index, reference).heading().unit() : given.statedUnit(index);
    String fixed =
        recalled == null
                || unitIndex != null
                || recalled.isScaled()
                || inRows.equals(Heading.of(reference).unit())
            ? ""
            : UnitNames.code(inRows, column.unit()).orElse("");
    Function<FieldChanges, SensorRecord> reading = at -> at.resolve(planned, unit).inUnit(fixed);
    context.sink().reads(VariedField.described(planned, changes, reading));
    return new VariedField(
        planned,
        usual,
        (row, out) -> {
          SensorRecord read = reading.apply(changes.at(out.station(), out.micros()));
          return unitIndex == null || row.cell(unitIndex).isEmpty()
              ? read
              : read.inUnit(unitCode(row.cell(unitIndex), name, column, codes));
        },
        (other, factor) -> {
          context.note(
              PutCode.COLUMN_READ_AS.of(
                  "in some or all rows, '" + name + "'", ColumnNames.argument(other)));
          return other.kind() == ValueKind.TEXT
              ? new TextField(context, name, index, other)
              : numbers(
                  name,
                  index,
                  target.with(other),
                  factor.compareTo(BigDecimal.ONE) == 0 ? null : factor,
                  false);
        });
  }

  /** The planned reading of a target, as a record of its heading. */
  private SensorRecord sensor(int index, Target target, @Nullable BigDecimal scale) {
    SensorRecord recalled =
        found.corrections == null ? null : found.corrections.recalled(target.reference());
    return new SensorRecord(
        target.reference(),
        mapping.isLong() ? "" : table.unit(index),
        mapping.isLong(),
        target.column(),
        scale == null ? BigDecimal.ONE : scale,
        0,
        recalled == null ? SensorRecord.Basis.DETECTED : recalled.basis(),
        false,
        null);
  }

  private void report(SensorRecord sensor) {
    context.sink().reads(ReadField.of(sensor.meaning()));
  }

  /** The code of a unit in a row; empty, with a warning, if it is none of the column's quantity. */
  private String unitCode(String cell, String name, Column column, Map<String, String> known) {
    if (known.size() > UNIT_CELLS_MAX) {
      known.clear();
    }
    return known.computeIfAbsent(
        cell,
        text -> {
          Optional<String> code = UnitNames.code(text, column.unit());
          if (code.isEmpty() && !column.unit().isEmpty()) {
            context.warn(
                "the unit %s of '%s' is unknown, so %s is used"
                    .formatted(FieldText.quote(text), name, column.unit()));
          }
          return code.orElse("");
        });
  }

  private FieldReader texts(String name, int index, Target target) {
    if (hasLayout
        && !mapping.isLong()
        && columnSettings().anyMatch(one -> setting(one, index, target.reference()) != null)) {
      throw new FormatException(
          "'missing' and 'scale' do not apply to '%s', which holds text; nothing was stored: correct the name, or map it to a variable"
              .formatted(name));
    }
    Column column =
        hasLayout
            ? target.column()
            : FlagFields.aligned(target.column(), mapping.values().values());
    var texts = new TextField(context, name, index, column);
    boolean mayBeExported =
        target.style() == Style.VERBATIM || (found.export.mayBeHttpTable() && !mapping.isLong());
    if (mayBeExported) {
      texts.verbatim();
    }
    if (target.style() == Style.FOREIGN) {
      flags.markForeign(index);
    }
    return FlagFields.holdsFlags(column) && mapping.layout() != ColumnMapping.Layout.TOA5
        ? flags.field(index, texts, mayBeExported)
        : texts;
  }

  private FieldReader numbers(
      String name, int index, Target target, @Nullable BigDecimal scale, boolean isWatched) {
    Column column = target.column();
    String reference = target.reference();
    var numbers = new NumberField(context, name, index, column);
    List<String> missing = corrected(ColumnMapping::columnMissing, index, reference);
    if (missing != null) {
      numbers.missing(missing);
    } else if (mapping.layout() == ColumnMapping.Layout.TOA5
        && BELOW_OVERFLOW.stream().anyMatch(unit -> Units.convertible(column.unit(), unit))) {
      numbers.alsoMissing(OVERFLOW);
    }
    if (scale != null) {
      numbers.scale(scale);
    }
    if (isWatched) {
      watch(numbers, index, target);
    }
    List<String> traces = setting(mapping.codes().traces(), index, reference);
    if (traces != null && !Trace.occursIn(column.variable())) {
      throw new FormatException(
          "the mapping has 'trace' for '%s', which is not precipitation, snow or ice; use 'zero' or 'missing'"
              .formatted(name));
    }
    numbers.codes(
        Objects.requireNonNullElse(traces, List.of()),
        Objects.requireNonNullElse(setting(mapping.codes().zeros(), index, reference), List.of()));
    if (found.export.mayBeHttpTable() && !mapping.isLong()) {
      numbers.absent(word -> true);
    } else if (found.export.isErddap()) {
      numbers.absent("NaN"::equals);
    }
    if (!mapping.codes().flag().isEmpty() || !mapping.codes().traceFlag().isEmpty()) {
      var flagged = new FlaggedField(mapping, table, index, column, numbers);
      flagged.indexes().forEach(columns::mention);
      if (!flagged.indexes().isEmpty()) {
        return flagged;
      }
    }
    if (missing != null || scale != null || mapping.isLong()) {
      return numbers;
    }
    if (target.style() == Style.VERBATIM) {
      return numbers.verbatim();
    }
    return isPlain() && !found.export.isCertain()
        ? SuspectCodes.around(table, index, column, numbers)
        : numbers;
  }

  /** Exports and the columns that a profile documents need no check. */
  private void watch(NumberField numbers, int index, Target target) {
    MappingOverrides given = found.corrections;
    boolean isStated =
        given == null
            || (mapping.isLong()
                    ? given.target(target.reference())
                    : setting(given.mapping.values(), index, target.reference()))
                != null;
    if (!found.export.isCertain() && (isStated || hasLayout || target.style() == Style.OWN)) {
      evidence.watch(
          numbers,
          target.reference(),
          isStated,
          () -> statedUnit(index, target.reference()).confirms(target.column()));
    }
  }

  /** In a long table, the sampled rows of a name state its unit. */
  private StatedUnit statedUnit(int index, String name) {
    if (!mapping.isLong() || mapping.isWide()) {
      return StatedUnit.of(table, index);
    }
    int variable = columns.indexes(Role.VARIABLE)[0];
    int[] unit = columns.indexes(Role.UNIT);
    List<TableRow> rows =
        table.rows().stream().filter(row -> row.cell(variable).equals(name)).toList();
    String unitCell = unit.length == 0 || rows.isEmpty() ? "" : rows.get(0).cell(unit[0]);
    return new StatedUnit(
        Heading.of(name, unitCell), rows.stream().map(row -> row.cell(index)).toList());
  }

  /** The sender's entry for a column goes before a profile's. */
  private <T> @Nullable T corrected(
      Function<ColumnMapping, Map<String, T>> entries, int index, String reference) {
    MappingOverrides given = found.corrections;
    T stated = given == null ? null : setting(entries.apply(given.mapping), index, reference);
    return stated == null ? setting(entries.apply(mapping), index, reference) : stated;
  }

  private Stream<Map<String, ?>> columnSettings() {
    return Stream.of(
        mapping.columnMissing(),
        mapping.scales(),
        mapping.codes().traces(),
        mapping.codes().zeros());
  }

  /** A column's entry in {@code missing} or {@code scale}, however the mapping refers to it. */
  private <T> @Nullable T setting(Map<String, T> byColumn, int index, String reference) {
    T direct = byColumn.get(reference);
    return direct != null || byColumn.isEmpty()
        ? direct
        : byColumn.entrySet().stream()
            .filter(entry ->
                Glob.alternatives(entry.getKey()).contains(reference)
                    || References.findAll(table, entry.getKey()).contains(index))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(null);
  }

  void checkColumnSettings(List<Integer> mapped) {
    columnSettings()
        .flatMap(byColumn -> byColumn.keySet().stream())
        .filter(name -> !mapping.source().hasOptionalColumns() && !name.startsWith("{"))
        .filter(name -> Glob.alternatives(name).stream().noneMatch(mapping.values()::containsKey))
        .filter(name ->
            !mapped.contains(References.find(table, name)) && !mapping.values().containsKey(name))
        .findFirst()
        .ifPresent(name -> {
          throw new FormatException(
              "the mapping has 'missing', 'scale', 'trace' or 'zero' for '%s', but maps no such column to a variable; correct the name"
                  .formatted(name));
        });
  }
}
