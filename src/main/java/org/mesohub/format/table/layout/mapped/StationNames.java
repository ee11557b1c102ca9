package org.mesohub.format.table.layout.mapped;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.mesohub.format.StationRecord;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.heading.KeyHeadings.StationHint;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Description;

/**
 * Reports the names that a column of a table of observations gives its stations. Stores nothing.
 */
final class StationNames implements FieldReader {
  private static final int NAMES_MAX = 1_000;

  private final TableContext context;
  private final int index;
  private final Map<String, String> names = new HashMap<>();
  private byte[] last = {};

  private StationNames(TableContext context, int index) {
    this.context = context;
    this.index = index;
  }

  /**
   * None if no heading says "station name", or just "name" beside the stations' ids.
   *
   * @param ids the columns of the stations' ids
   */
  static List<FieldReader> of(Table table, int[] ids) {
    int index =
        table.indexWhere(i ->
            IntStream.of(ids).noneMatch(id -> id == i)
                && (StationHint.NAME.matches(table.heading(i))
                    || (ids.length > 0 && table.heading(i).key().equals("name")))
                && CellKinds.content(table.values(i)) == CellKinds.Content.TEXT);
    return index < 0 ? List.of() : List.of(new StationNames(table.context(), index));
  }

  @Override
  public void read(TableRow row, CellWriter out) {
    if (index < row.count() && !row.fields().is(index, last) && names.size() < NAMES_MAX) {
      last = row.fields().string(index).getBytes(StandardCharsets.UTF_8);
      if (!row.cell(index).isEmpty() && !CellKinds.isMissingWord(row.cell(index))) {
        names.put(out.station(), row.cell(index));
      }
    }
  }

  @Override
  public void finish() {
    names.forEach((id, name) -> send(context, id, name));
  }

  static void send(TableContext context, String id, String name) {
    var key = new StationKey(context.settings().network().replace(' ', '_'), id.replace(' ', '_'));
    context
        .sink()
        .named(
            new StationRecord(
                key, Description.from(field -> field == Description.Field.NAME ? name : "")));
  }
}
