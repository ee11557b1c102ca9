package org.mesohub.format.binary.netcdf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.binary.cf.CfColumn;
import org.mesohub.format.binary.cf.CfVariable;
import org.mesohub.format.binary.container.BinaryTable;
import org.mesohub.format.binary.netcdf.Header.Variable;
import org.mesohub.format.binary.netcdf.TableRows.Output;
import org.mesohub.format.binary.netcdf.TableRows.Stamp;
import org.mesohub.format.binary.netcdf.TableVariables.Entry;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.table.CellRow;
import org.mesohub.format.table.heading.CfFlags;

/** Makes the columns of the CSV: one for each level of a variable and length of its time bounds. */
final class Outputs {
  /**
   * The values of a vertical coordinate.
   *
   * @param all its distinct levels; those of an axis are in its order
   * @param byValue the level of each value; empty for an axis
   */
  record Levels(Values values, List<String> all, Map<Double, String> byValue) {
    String at(long station, long row) {
      return byValue.getOrDefault(values.number(values.index(station, row)), "");
    }
  }

  /** One column of a variable: its level, and the length of its bounds. */
  private record Part(int levelIndex, String level, int seconds) {}

  private final List<Entry> entries;
  private final Variable time;
  private final Geometry geometry;
  private final Function<Variable, Values> opened;
  private final List<CfColumn> columns;
  private final List<@Nullable Levels> levels;
  private final List<Integer> lengths;
  private final TimeCoordinate times;
  private final CellRow cells;
  private int count;

  Outputs(
      TableVariables variables,
      Function<Variable, Values> opened,
      List<CfColumn> columns,
      List<@Nullable Levels> levels,
      List<Integer> lengths,
      TimeCoordinate times,
      CellRow cells) {
    this.entries = variables.entries;
    this.time = variables.time;
    this.geometry = variables.geometry;
    this.opened = opened;
    this.columns = columns;
    this.levels = levels;
    this.lengths = lengths;
    this.times = times;
    this.cells = cells;
  }

  List<Output> ofValues(int position, CfVariable described, List<CfFlags> flags) {
    Variable variable = entries.get(position).variable();
    CfColumn column = columns.get(position);
    Values values = opened.apply(variable);
    boolean flagsPeriods =
        flags.stream()
            .anyMatch(one -> one.reads(position) && columns.get(one.flagged).spansBounds());
    Stamp stamp =
        variable.equals(time)
            ? Stamp.TIME
            : column.spansBounds() || flagsPeriods
                ? Stamp.END
                : geometry.isData(variable) && !isKey(described) ? Stamp.INSTANT : Stamp.ANY;
    var outputs = new ArrayList<Output>();
    for (Map.Entry<Part, TableRows.Test> part : parts(position)) {
      String label = column.heading(part.getKey().level, part.getKey().seconds);
      long shift = shift(position, part.getKey());
      TableRows.Test applies = part.getValue();
      outputs.add(
          new Output(
              label == null ? BinaryTable.heading(described.name(), described.units()) : label,
              stamp,
              (s, r) -> applies.test(s, r) && values.isPresent(values.index(s, r) + shift),
              (s, r) -> {
                if (applies.test(s, r)) {
                  values.write(values.index(s, r) + shift, column.conversion(), cells);
                } else {
                  cells.empty();
                }
              }));
    }
    return outputs;
  }

  private boolean isKey(CfVariable variable) {
    return variable.name().equals("network")
        || variable.units().equals("UTC")
        || Geometry.namesStations(variable.name())
        || Geometry.isPosition(variable);
  }

  List<Output> ofFlags(CfFlags flags) {
    CfColumn column = columns.get(flags.flagged);
    var outputs = new ArrayList<Output>();
    for (Map.Entry<Part, TableRows.Test> part : parts(flags.flagged)) {
      String label = column.flagsHeading(part.getKey().level, part.getKey().seconds);
      Map<Integer, Long> shifts = new HashMap<>();
      TableRows.Test applies = part.getValue();
      outputs.add(
          new Output(
              label == null ? flags.heading : label,
              column.spansBounds() ? Stamp.END : Stamp.INSTANT,
              (s, r) -> false,
              (s, r) ->
                  cells.text(
                      !applies.test(s, r)
                          ? ""
                          : flags.flag(i -> {
                            Values codes = opened.apply(entries.get(i).variable());
                            return codes.code(
                                codes.index(s, r)
                                    + shifts.computeIfAbsent(i, at -> shift(at, part.getKey())));
                          }))));
    }
    return outputs;
  }

  /** From the value at a variable's first level to that of a part. */
  private long shift(int position, Part part) {
    Entry entry = entries.get(position);
    Variable axis = entry.levelAxis();
    return axis == null
        ? 0
        : part.levelIndex * geometry.stride(entry.variable(), axis.shape().get(0));
  }

  /** The columns of a variable, each with the observations that belong to it. */
  private List<Map.Entry<Part, TableRows.Test>> parts(int position) {
    CfColumn column = columns.get(position);
    Levels own = column.hasLevel() ? levels.get(position) : null;
    List<String> heights = own == null ? List.of("") : own.all;
    boolean isAxis = entries.get(position).levelAxis() != null;
    var parts = new ArrayList<Map.Entry<Part, TableRows.Test>>();
    for (int i = 0; i < heights.size(); i++) {
      String level = heights.get(i);
      // A missing height and the usual one share a column.
      List<String> alike =
          isAxis
              ? List.of(level)
              : heights.stream()
                  .filter(other -> column.level(other).equals(column.level(level)))
                  .toList();
      if (!alike.get(0).equals(level)) {
        continue;
      }
      TableRows.Test atLevel =
          own == null || isAxis || heights.size() == 1
              ? (s, r) -> true
              : (s, r) -> alike.contains(own.at(s, r));
      for (int seconds : column.spansBounds() ? lengths : List.of(0)) {
        boolean varies = column.spansBounds() && lengths.size() > 1;
        parts.add(
            Map.entry(
                new Part(isAxis ? i : 0, level, seconds),
                varies ? (s, r) -> times.seconds(s, r) == seconds && atLevel.test(s, r) : atLevel));
      }
    }
    count += parts.size();
    BatchFiller.checkColumns(count / 2);
    return parts;
  }
}
