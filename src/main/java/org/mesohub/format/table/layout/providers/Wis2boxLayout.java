package org.mesohub.format.table.layout.providers;

import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Wis2boxTemplate;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.observation.Column;

/** Reads the {@link Wis2boxTemplate}. */
public final class Wis2boxLayout implements TableLayout {
  private static final String[] STATION = Wis2boxTemplate.STATION.toArray(String[]::new);
  private static final String[] TIME = Wis2boxTemplate.TIME.toArray(String[]::new);

  /** BUFR's code for a snow cover that is not continuous, which is not a depth. */
  private static final String PATCHY_SNOW = "-0.02";

  @Override
  public @Nullable Table find(TableSample sample) {
    return sample.find(table -> table.hasAll(STATION) && table.hasAll(TIME));
  }

  @Override
  public TableSection open(Table table) {
    List<Integer> keys = Stream.of(STATION, TIME).flatMap(Stream::of).map(table::indexOf).toList();
    List<FieldReader> fields = new ArrayList<>();
    for (int i = 0; i < table.width(); i++) {
      if (!keys.contains(i)) {
        fields.add(field(table, i));
      }
    }
    var time = new TimeField(table, TimeField.Known.zone(ZoneOffset.UTC), indexes(table, TIME));
    return new TablePlan("wis2box", table, time)
        .rows(KeyField.station(table.context(), indexes(table, STATION)).joinedBy("-"), fields)
        .open();
  }

  private static int[] indexes(Table table, String[] names) {
    return Stream.of(names).mapToInt(table::indexOf).toArray();
  }

  private static FieldReader field(Table table, int index) {
    String name = table.name(index).toLowerCase(Locale.ROOT);
    Wis2boxTemplate.Entry entry = Wis2boxTemplate.BY_HEADING.get(name);
    // Identifiers and codes have no unit, and files may have words for them.
    if (entry == null || entry.column().unit().isEmpty()) {
      Column custom = ColumnGuess.unknown(table.heading(index)).column();
      return Fields.inferred(
          table, index, kind -> Fields.of(table, index, ColumnGuess.ofKind(custom, kind)));
    }
    NumberField field = NumberField.of(table, index, entry.column());
    if (!entry.trace().isEmpty()) {
      field.codes(List.of(entry.trace()), List.of());
    }
    if (name.equals("snow_depth")) {
      field.alsoMissing(List.of(PATCHY_SNOW));
    }
    return entry.factor().equals(BigDecimal.ONE) ? field : field.scale(entry.factor());
  }
}
