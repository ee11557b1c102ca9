package org.mesohub.format.table.layout.mapped;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecord.Basis;
import org.mesohub.format.TableSensors;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.layout.columns.ColumnMeanings;
import org.mesohub.format.table.layout.columns.ColumnUses;
import org.mesohub.format.table.mapping.ColumnIdentity;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/** Describes how the columns of a planned table are read, for the records of its headings. */
@Internal
public final class ReadSensors {
  /** Of a wider table, only the columns whose records decide are described. */
  private static final int DESCRIBED_MAX = 256;

  private final FoundTable found;
  private final MappingOverrides overrides;
  private final ColumnMapping planned;

  private ReadSensors(FoundTable found, MappingOverrides overrides, ColumnMapping planned) {
    this.found = found;
    this.overrides = overrides;
    this.planned = planned;
  }

  /**
   * @param planned the complete mapping
   * @param seconds by position, the interval that the table gives a column; -1 stands for a name
   */
  public static void report(
      FoundTable found,
      MappingOverrides overrides,
      ColumnUses uses,
      ColumnMapping planned,
      IntUnaryOperator seconds) {
    var read = new ReadSensors(found, overrides, planned);
    TableContext context = found.table.context();
    if (!overrides.key.profile().isEmpty()) {
      uses.allowJoinedNames(); // a profile joins the headings of each file in the same way
    }
    List<SensorRecord> sensors = new ArrayList<>();
    for (int index = 0; index < found.table.width(); index++) {
      Column column = uses.target(index);
      if (column != null || overrides.isIgnored(index)) {
        sensors.add(read.sensor(uses.reference(index), index, column, seconds.applyAsInt(index)));
      }
    }
    uses.namedTargets()
        .forEach(
            (name, column) -> sensors.add(read.sensor(name, -1, column, seconds.applyAsInt(-1))));
    if (sensors.size() > DESCRIBED_MAX) {
      sensors.removeIf(one -> !one.basis().decides());
    }
    context.recordedAs = overrides.key;
    context
        .sink()
        .sensors(
            new TableSensors(
                overrides.key,
                sensors,
                Map.copyOf(context.shown),
                List.copyOf(context.columns.records().values())));
  }

  private SensorRecord sensor(
      String reference, int index, @Nullable Column column, int tableSeconds) {
    int seconds = column != null && column.intervalSeconds() == tableSeconds ? tableSeconds : 0;
    Basis basis = basis(reference, index, column);
    return new SensorRecord(
        reference,
        index < 0 ? "" : found.table.unit(index),
        index < 0,
        column == null || seconds == 0 ? column : column.withInterval(0),
        scale(reference, index),
        seconds,
        basis,
        basis.decides() && column != null && index >= 0 && isProvisional(reference, index, column),
        null);
  }

  private BigDecimal scale(String reference, int index) {
    Map<String, BigDecimal> given = overrides.mapping.scales();
    BigDecimal byPosition = given.get("$" + (index + 1));
    return given.getOrDefault(
        reference,
        byPosition != null ? byPosition : planned.scales().getOrDefault(reference, BigDecimal.ONE));
  }

  private Basis basis(String reference, int index, @Nullable Column column) {
    ColumnTable.Entry use = overrides.use(index, reference);
    if (use != null && use.record() != null) {
      return use.record().basis();
    }
    if (use != null || column == null) {
      return use != null && use.origin() == ColumnOrigin.ACCEPTED ? Basis.ASSUMED : Basis.ANSWERED;
    }
    if (VariableDictionary.variable(column.variable()).isEmpty()
        || column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT)
        || overrides.proposals.asksAbout(reference)) {
      boolean isScaled =
          overrides.mapping.scales().containsKey(reference)
              && !overrides.proposals.asksAbout(reference);
      return isScaled ? Basis.ANSWERED : Basis.OPEN;
    }
    // A profile numbers equal probes in their order, which a later file may change.
    boolean isNumbered =
        !ColumnIdentity.isPositional(reference)
            && ColumnIdentity.needsRank(reference, overrides.key.headings());
    return index < 0
            || column.kind() == ValueKind.TEXT
            || (!overrides.key.profile().isEmpty() && !isNumbered)
            || found.defined.contains(index)
        ? Basis.DEFINED
        : overrides.givenUnit(index).isEmpty() ? Basis.DETECTED : Basis.ANSWERED;
  }

  /**
   * Dry rows fit every kind of rain. Amounts are borne out by their falls, or by an answer that is
   * given in view of wet rows.
   */
  private boolean isProvisional(String reference, int index, Column column) {
    ColumnTable.Entry use = overrides.use(index, reference);
    boolean isAnsweredNow =
        use != null && (use.origin().isSender() || use.origin() == ColumnOrigin.REMEMBERED);
    return column.variable().contains("precipitation")
        && !ColumnMeanings.showsRain(
            found.table.values(index),
            !isAnsweredNow && column.variable().equals(PlainNames.PRECIPITATION));
  }
}
