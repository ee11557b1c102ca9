package org.mesohub.node.delivery;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.http.wire.table.GenericWriter;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumn.Source;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.Named;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.UnitChoice;
import org.mesohub.storage.scan.VariableNames;

/**
 * The columns that a recipient has asked for. Each has one unit, whatever the rows were stored in.
 * Pure.
 */
record RecipientColumns(List<TableColumn> columns) {
  /**
   * The station and the time come first, unless they are named. Fails as INVALID.
   *
   * @param texts as NAME=SOURCE, or a source that keeps its name
   * @param units empty for the unit that each source implies
   */
  static RecipientColumns of(List<String> texts, String units) {
    UnitChoice choice = UnitChoice.parse(units.isEmpty() ? "source" : units);
    List<TableColumn> named = texts.stream().map(text -> column(text, choice)).toList();
    var all = new ArrayList<>(GenericWriter.KEYS);
    all.removeIf(key ->
        key.source() == Source.NETWORK
            || named.stream().anyMatch(one -> one.source() == key.source()));
    all.addAll(named);
    if (all.stream().map(TableColumn::name).distinct().count() < all.size()) {
      throw ApiException.invalid("--column: two columns have one name; give each its own");
    }
    return new RecipientColumns(List.copyOf(all));
  }

  private static TableColumn column(String text, UnitChoice units) {
    String[] parts = text.split("=", 2);
    String name = parts[0].strip();
    String source = parts[parts.length - 1].strip();
    if (name.isEmpty() || source.isEmpty()) {
      throw ApiException.invalid(
          "--column: '" + text + "' is not NAME=SOURCE, such as TAIR=temperature");
    }
    return GenericWriter.KEYS.stream()
        .filter(key -> key.name().equals(source))
        .findFirst()
        .map(key -> key.withName(name))
        .orElseGet(() -> new TableColumn(name, Source.VALUE, units.target(quantity(source)), ""));
  }

  /**
   * A heading of {@code get}, a variable that may end in an interval and a level, or an own column.
   */
  private static Column quantity(String source) {
    Column column =
        VariableDictionary.byLabel(source)
            .or(() -> known(source))
            .or(() ->
                VariableNames.parse(source)
                    .flatMap(parts ->
                        known(parts.variable())
                            .map(base ->
                                parts
                                    .withVariable(base.variable())
                                    .withUnit(base.unit())
                                    .withKind(base.kind()))))
            .orElseGet(() -> Column.decimal(CustomNames.of(source), 0, ""));
    return column.kind() == ValueKind.TEXT ? column : column.withKind(ValueKind.DECIMAL);
  }

  /**
   * Replaces a source that is a heading of the stations' files with its column. Fails as INVALID if
   * it has several.
   *
   * @param stored the columns of a heading
   */
  static String withHeadingResolved(String text, Function<String, Set<Column>> stored) {
    String[] parts = text.split("=", 2);
    String source = parts[parts.length - 1].strip();
    boolean isKnown =
        GenericWriter.KEYS.stream().anyMatch(key -> key.name().equals(source))
            || VariableDictionary.variable(quantity(source).variable()).isPresent();
    List<String> labels =
        isKnown
            ? List.of()
            : stored.apply(source).stream().map(VariableDictionary::label).sorted().toList();
    if (labels.size() > 1) {
      throw ApiException.invalid(
          "--column: the heading %s is stored in several columns; use one of %s"
              .formatted(source, labels));
    }
    return labels.isEmpty() ? text : parts[0] + "=" + labels.get(0);
  }

  private static Optional<Column> known(String name) {
    return VariableNames.find(VariableNames.common(name).stream().findFirst().orElse(name))
        .map(Named::column);
  }

  boolean hasNetwork() {
    return columns.stream().anyMatch(one -> one.source() == Source.NETWORK);
  }

  /** What a query must ask for. */
  List<String> variables() {
    return quantities().stream()
        .map(Column::variable)
        .filter(id -> !id.equals(Quality.ADJUSTED.variable()))
        .distinct()
        .toList();
  }

  private List<Column> quantities() {
    return columns.stream().flatMap(one -> Stream.ofNullable(one.quantity())).distinct().toList();
  }

  /** The same with the unit and the kind that own columns have in a result. */
  RecipientColumns storedAs(List<Column> header) {
    return new RecipientColumns(columns.stream().map(one -> storedAs(one, header)).toList());
  }

  private static TableColumn storedAs(TableColumn column, List<Column> header) {
    Column own = column.quantity();
    if (own == null
        || !own.unit().isEmpty()
        || VariableDictionary.variable(own.variable()).isPresent()) {
      return column;
    }
    return header.stream()
        .filter(stored -> stored.variable().equals(own.variable()))
        .findFirst()
        .map(stored ->
            stored.kind() == ValueKind.TEXT
                ? own.withKind(ValueKind.TEXT)
                : own.withUnit(stored.unit()))
        .map(quantity -> new TableColumn(column.name(), Source.VALUE, quantity, ""))
        .orElse(column);
  }

  /** Fails as INVALID for a column whose variable a result has only at other heights or sensors. */
  void requireIn(List<Column> header) {
    for (TableColumn column : columns) {
      Column wanted = column.quantity();
      if (wanted == null) {
        continue;
      }
      List<Column> ofVariable =
          header.stream().filter(one -> one.variable().equals(wanted.variable())).toList();
      if (!ofVariable.isEmpty()
          && ofVariable.stream()
              .noneMatch(
                  one -> one.level().equals(wanted.level()) && one.sensor() == wanted.sensor())) {
        throw ApiException.invalid(
            "--column: %s would be empty, because its variable is stored at other heights or sensors; use one of %s"
                .formatted(
                    column.name(), ofVariable.stream().map(VariableDictionary::label).toList()));
      }
    }
  }

  /** The rows with the quantities of these columns. */
  ObservationBatch apply(ObservationBatch rows) {
    List<Column> stored = rows.columns().stream().map(ColumnVector::column).toList();
    return Channels.withPlainNames(stored, quantities()).apply(rows);
  }

  /** The names of the columns that have no value in the results of {@link #apply}. */
  List<String> emptyIn(List<ObservationBatch> batches) {
    var present = new HashSet<Column>();
    for (ObservationBatch rows : batches) {
      rows.columns().stream()
          .filter(cells -> IntStream.range(0, rows.rows()).anyMatch(cells::isPresent))
          .forEach(cells -> present.add(cells.column()));
    }
    return columns.stream()
        .filter(one -> one.quantity() != null && !present.contains(one.quantity()))
        .map(TableColumn::name)
        .toList();
  }
}
