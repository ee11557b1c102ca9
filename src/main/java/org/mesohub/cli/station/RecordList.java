package org.mesohub.cli.station;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.AsOfOption;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.format.RowStyle;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.storage.catalog.EditCodec;
import picocli.CommandLine.Mixin;

/** Lists records and rules, one a row, with the same columns in every command. */
final class RecordList {

  /** The options of a command that lists. */
  static final class Options {
    @Mixin FormulaGuardOption guard = new FormulaGuardOption();
    @Mixin OutputOption output = new OutputOption();
    @Mixin AsOfOption past = new AsOfOption();
  }

  private static final List<String> COLUMNS =
      List.of(
          "network,station,kind,name,value,from,to,id,reason,author,cluster,commit:number,withdrawn_by,public"
              .split(",", -1));

  private static final int KIND = COLUMNS.indexOf("kind");
  private static final int NAME = COLUMNS.indexOf("name");
  private static final int VALUE = COLUMNS.indexOf("value");

  /** The rows whose name is a variable. */
  private static final List<String> KINDS_OF_VARIABLES =
      List.of("sensor", "flag", "adjust", "estimate");

  private final List<List<String>> rows = new ArrayList<>();
  private final RowStyle style;

  RecordList(ZoneId zone) {
    this.style = new RowStyle(RowStyle.DEFAULT.headings(), zone);
  }

  boolean isEmpty() {
    return rows.isEmpty();
  }

  void add(StationKey station, Fact fact) {
    add(station, fact, "", "", "", "", "", "", "");
  }

  void add(StationEdit message) {
    add(EditCodec.read(message), message.getWithdrawnBy());
  }

  /** Adds a rule or a note. */
  void add(Edit edit, String withdrawnBy) {
    Stamp stamp = edit.stamp();
    add(
        edit.station(),
        edit.change() instanceof Change.Rule rule
            ? new Fact(rule.kind(), rule.variable(), rule.effect(edit.period()), edit.period())
            : Fact.ofNote(edit),
        edit.id(),
        edit.reason(),
        stamp.author(),
        stamp.cluster(),
        stamp.commit() == 0 ? "" : Long.toString(stamp.commit()),
        withdrawnBy,
        edit.isPublic() ? "yes" : "");
  }

  private void add(StationKey station, Fact fact, String... origin) {
    TimeRange period = fact.period();
    Stream<String> cells =
        Stream.of(
            station.network(),
            station.station(),
            fact.kind(),
            fact.name(),
            fact.value(),
            EditText.hasStart(period) ? style.time(period.fromMicros()) : "",
            EditText.hasEnd(period) ? style.time(period.toMicros()) : "");
    rows.add(Stream.concat(cells, Stream.of(origin)).toList());
  }

  /** A table omits its empty columns. */
  void print(Console console, Options options) {
    OutputFormat format = options.output.format(console);
    int[] shown =
        IntStream.range(0, COLUMNS.size())
            .filter(column ->
                format != OutputFormat.table
                    || isEmpty()
                    || rows.stream().anyMatch(row -> !row.get(column).isEmpty()))
            .toArray();
    var list = new ListOutput(format, String.join(",", pick(COLUMNS, shown)));
    rows.forEach(row -> list.row(pick(list.isTable() ? labelled(row) : row, shown)));
    options.output.write(console, list, options.guard.value());
  }

  private List<String> labelled(List<String> row) {
    if (!KINDS_OF_VARIABLES.contains(row.get(KIND))) {
      return row;
    }
    var text = new EditText(style.zone(), true);
    var cells = new ArrayList<>(row);
    cells.set(NAME, text.variable(row.get(NAME)));
    if (List.of("adjust", "estimate").contains(row.get(KIND))) {
      cells.set(VALUE, text.effect(row.get(VALUE)));
    }
    return cells;
  }

  private static String[] pick(List<String> row, int[] columns) {
    return IntStream.of(columns).mapToObj(row::get).toArray(String[]::new);
  }
}
