package org.mesohub.format.table.layout.providers;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.source.noaa.Decoder;
import org.mesohub.format.source.noaa.DryHours;
import org.mesohub.format.source.noaa.Positions;
import org.mesohub.format.source.noaa.ReportWriter;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.layout.columns.ColumnReport;
import org.mesohub.observation.Column;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.PutCode;

/** A table of one of NOAA's archives, whose format defines its columns, units and codes. */
abstract class ArchiveLayout implements TableLayout {
  private static final int ROWS_TESTED = 50;

  private final String title;

  /**
   * @param title the archive's name in messages
   */
  ArchiveLayout(String title) {
    this.title = title;
  }

  /** The decoders of a table's columns by position; null for a column that is not read. */
  abstract Function<Integer, @Nullable Decoder> decoders(Table table);

  /** The columns of station and time, if several rows may have the same; -1 is ignored. */
  int[] reportKey(Table table) {
    return new int[0];
  }

  /** Whether a column that is not stored is too unimportant to be reported. */
  boolean isAuxiliary(String name) {
    return false;
  }

  /** The table without a heading, if half of the first rows after the titles fit; else null. */
  static @Nullable Table headless(
      TableSample sample,
      List<String> names,
      Predicate<TableRow> isTitle,
      Predicate<TableRow> fits) {
    List<TableRow> rows = sample.rows().subList(0, Math.min(ROWS_TESTED, sample.rows().size()));
    long fitting = rows.stream().filter(fits).count();
    if (fitting == 0) {
      return null;
    }
    int first = (int) rows.stream().takeWhile(isTitle).count();
    return 2 * fitting >= rows.size() - first
        ? sample.withoutHeading(first).withNames(names)
        : null;
  }

  /**
   * The fields of all columns that are read. Reports the others.
   *
   * @param keys the columns of station and time
   */
  final List<FieldReader> fields(Table table, int... keys) {
    var report = new ColumnReport(table);
    Function<Integer, @Nullable Decoder> known = decoders(table);
    List<Decoder> decoders = new ArrayList<>();
    List<Decoder> remarks = new ArrayList<>();
    List<Decoder> positions = new ArrayList<>();
    for (int i = 0; i < table.width(); i++) {
      int index = i;
      Decoder decoder = known.apply(index);
      Decoder position = Positions.decoder(table, index);
      Decoder dry = DryHours.decoder(table, index);
      if (decoder != null) {
        decoders.add(decoder);
      } else if (dry != null) {
        remarks.add(dry);
      } else if (position != null) {
        positions.add(position);
      } else if (Arrays.stream(keys).noneMatch(key -> key == index)
          && !isAuxiliary(table.name(index))) {
        report.skipped(index);
      }
    }
    decoders.addAll(remarks);
    report.send();
    // Every row keeps its position, because a summary may be moved to a time of its own.
    return List.of(
        new ReportWriter(table, new int[0], positions, column -> column),
        writer(table, decoders, column -> column));
  }

  private FieldReader writer(
      Table table, List<Decoder> decoders, Function<Column, @Nullable Column> stored) {
    int[] key = Arrays.stream(reportKey(table)).filter(index -> index >= 0).toArray();
    return new ReportWriter(table, key, decoders, stored);
  }

  /**
   * The mapping names the variable. The format's unit, and a cell's own period, prevail. Cells are
   * decoded the archive's way, unless the mapping gives their column its own scale or missing
   * codes.
   */
  @Override
  public @Nullable FieldReader mappedField(Table table, int index, Column mapped) {
    Table own = withOwnNames(table);
    Decoder decoder = decoders(own).apply(index);
    Column meant = decoder == null ? null : meant(decoder, mapped);
    if (decoder == null || meant == null) {
      return null;
    }
    if (table.context().settings().missing().stream().anyMatch(CellKinds::isNumber)) {
      table.note(
          "each %s column has its own missing codes, which replace the numbers in the mapping's 'missing'"
              .formatted(title));
    }
    String unit = unit(own, index, meant, mapped);
    return writer(
        own,
        List.of(decoder),
        column ->
            column.variable().equals(meant.variable()) && column.sensor() == meant.sensor()
                ? mapped
                    .withInterval(
                        decoder.hasPeriods() || column.intervalSeconds() != meant.intervalSeconds()
                            ? column.intervalSeconds()
                            : mapped.intervalSeconds())
                    .withUnit(unit)
                : null);
  }

  /** The table that a mapping has found, with the format's names and units where it lacks them. */
  Table withOwnNames(Table mapped) {
    return mapped;
  }

  /** The one among a cell's values that a mapping asks for; null if it asks for the cell's text. */
  private static @Nullable Column meant(Decoder decoder, Column mapped) {
    boolean isText = mapped.kind() == ValueKind.TEXT;
    List<Column> named =
        decoder.columns().stream().filter(own -> own.variable().equals(mapped.variable())).toList();
    Optional<Column> meant =
        named.stream()
            .filter(own -> own.sensor() == mapped.sensor())
            .findFirst()
            .or(() -> named.stream().findFirst())
            .or(() ->
                decoder.columns().stream()
                    .filter(own -> !isText && Units.convertible(own.unit(), mapped.unit()))
                    .findFirst());
    Column column = meant.orElse(decoder.columns().get(0));
    return (column.kind() == ValueKind.TEXT) == isText ? column : null;
  }

  private String unit(Table table, int index, Column own, Column mapped) {
    if (own.unit().equals(HeadingVocabulary.UNKNOWN_UNIT)
        || (Units.convertible(own.unit(), mapped.unit())
            && Units.conversion(own.unit(), mapped.unit()).isIdentity())) {
      return mapped.unit();
    }
    table.warn(
        PutCode.FORMAT_UNIT_USED.of(
            table.name(index), ColumnNames.argument(mapped), title, new Argument.Unit(own.unit())));
    return own.unit();
  }
}
