package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.mesohub.http.wire.table.TableColumn.Source;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Provenance;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.storage.scan.derived.HeldValues;

/** The columns of a table of observations: the key, the position, then what was observed. */
public final class TableColumns {
  private static final Map<String, String> UNITS =
      Map.ofEntries(
          Map.entry("Cel", "degree_C"),
          Map.entry("[degF]", "degree_F"),
          Map.entry("m/s", "m s-1"),
          Map.entry("km/h", "km h-1"),
          Map.entry("mm/h", "mm h-1"),
          Map.entry("[kn_i]", "knot"),
          Map.entry("%", "percent"),
          Map.entry("W/m2", "W m-2"),
          Map.entry("[in_i]", "inch"),
          Map.entry("[ft_i]", "foot"),
          Map.entry("[mi_i]", "mile"),
          Map.entry("deg", "degree_true"));

  private static final Map<String, String> POSITION_UNITS =
      Map.of("latitude", "degrees_north", "longitude", "degrees_east");

  private static final String ALTITUDE = "surface_altitude";

  private static final Set<String> POSITION = Set.of("latitude", "longitude", ALTITUDE);

  private TableColumns() {}

  /**
   * The columns for what an answer holds; those of a MesoWest file are always among them.
   *
   * @param answer columns of its header
   */
  public static List<TableColumn> of(List<Column> answer) {
    var columns = new ArrayList<TableColumn>();
    columns.add(new TableColumn("network", Source.NETWORK, null, ""));
    columns.add(new TableColumn("station", Source.STATION, null, ""));
    columns.add(new TableColumn("time", Source.TIME, null, "seconds since 1970-01-01T00:00:00Z"));
    columns.add(value("latitude"));
    columns.add(value("longitude"));
    columns.add(value(ALTITUDE));
    var all = new ArrayList<>(VariableDictionary.mesowest());
    Set<Column> plain = PlainNames.offered(answer);
    Set<Column> mixed = Channels.byQuantity(List.copyOf(plain)).keySet();
    all.addAll(plain.isEmpty() ? answer : union(answer, List.copyOf(plain)));
    var inOtherUnits = new ArrayList<TableColumn>();
    for (Map.Entry<Column, List<Column>> stored : Channels.byQuantity(all).entrySet()) {
      Column quantity = stored.getKey();
      if (!POSITION.contains(quantity.variable())
          && Provenance.COLUMNS.stream().noneMatch(c -> c.variable().equals(quantity.variable()))) {
        List<Column> shown = Channels.inUnits(quantity, stored.getValue(), Variable::unit);
        columns.add(of(shown.get(0), mixed.contains(quantity)));
        shown.stream()
            .skip(1)
            .map(other -> of(other, mixed.contains(quantity)))
            .forEach(inOtherUnits::add);
      }
    }
    Set<String> names = new HashSet<>(columns.stream().map(TableColumn::name).toList());
    for (TableColumn other : inOtherUnits) {
      String name = other.name() + "_in_" + other.units().replaceAll("[^A-Za-z0-9]+", "_");
      while (!names.add(name)) {
        name += "_";
      }
      columns.add(other.withName(name));
    }
    columns.addAll(aliases(columns));
    return List.copyOf(columns);
  }

  /** The cloud base again under its accurate name, unless a stored column has that name. */
  private static List<TableColumn> aliases(List<TableColumn> columns) {
    return columns.stream()
        .filter(column ->
            column.quantity() != null
                && column.quantity().variable().equals(VariableDictionary.CLOUD_BASE))
        .map(column ->
            column.withName(
                column
                    .name()
                    .replace(VariableDictionary.CLOUD_BASE, VariableDictionary.CLOUD_BASE_ALIAS)))
        .filter(alias -> columns.stream().noneMatch(column -> column.name().equals(alias.name())))
        .toList();
  }

  /** The columns of two answers in the order of one: MesoWest's, then the others ascending. */
  public static List<Column> union(List<Column> some, List<Column> others) {
    var all = new TreeSet<>(some);
    all.addAll(others);
    all.remove(Quality.FAILED_CHECKS);
    all.remove(GaugeRules.COLUMN);
    all.remove(HeldValues.COLUMN);
    return Stream.concat(VariableDictionary.mesowest().stream().filter(all::contains), all.stream())
        .distinct()
        .toList();
  }

  /** Where stations are, degrees north. */
  public static TableColumn latitude() {
    return value("latitude");
  }

  private static TableColumn value(String variable) {
    String unit = VariableDictionary.variable(variable).map(Variable::unit).orElse("");
    return of(new Column(variable, "", 0, 0, unit, ValueKind.DECIMAL), false);
  }

  /** The column of one quantity. */
  public static TableColumn of(Column quantity, boolean mixed) {
    String units =
        POSITION_UNITS.getOrDefault(
            quantity.variable(), UNITS.getOrDefault(quantity.unit(), quantity.unit()));
    return new TableColumn(name(quantity), Source.VALUE, quantity, units, mixed);
  }

  /** {@code lwe_thickness_of_precipitation_amount_1d}, {@code soil_temperature_m0p05m_2}. */
  public static String name(Column quantity) {
    return quantity.variable().equals(ALTITUDE) ? "altitude" : VariableNames.of(quantity);
  }
}
