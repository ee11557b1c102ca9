package org.mesohub.format.table.layout.columns;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/** Collects how the columns of a table were understood, and reports it as notes and as a table. */
public final class ColumnReport {
  private static final int NAMES_PER_NOTE = 12;

  private final Table table;
  public final ColumnUses uses;
  private final List<Notice> notes = new ArrayList<>();
  private final List<String> custom = new ArrayList<>();
  private final List<String> attributes = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();

  public ColumnReport(Table table) {
    this.table = table;
    this.uses = new ColumnUses(table);
  }

  /** Columns that identify the row, such as "the time". */
  public void role(String role, int... indexes) {
    uses.role(role.startsWith("the ") ? role.substring("the ".length()) : role, indexes);
    note(new Argument.Text(role), indexes);
  }

  private void note(Argument meaning, int... indexes) {
    List<String> names = new ArrayList<>();
    for (int index : indexes) {
      names.add("'" + table.name(index) + "'");
    }
    if (!names.isEmpty()) {
      notes.add(PutCode.COLUMN_READ_AS.of(String.join(" + ", names), meaning));
    }
  }

  public void column(int index, Column column) {
    uses.of(index).target = column;
    if (VariableDictionary.variable(column.variable()).isPresent()) {
      note(ColumnNames.argument(column), index);
    } else {
      custom.add(ColumnNames.describe(column));
    }
  }

  public void attribute(String name) {
    attributes.add(name);
  }

  public void skipped(int index) {
    uses.of(index);
    skipped.add(table.name(index).isEmpty() ? "$" + (index + 1) : table.name(index));
  }

  public void send() {
    sendTable();
    sendNotes();
  }

  public void sendTable() {
    table.context().sink().table(uses::build);
  }

  public void sendNotes() {
    notes.forEach(table::note);
    list("stored under their own names: ", custom, Argument.Variable::new);
    list("stored as attributes: ", attributes, Argument.Text::new);
    list("not stored: ", skipped, Argument.Text::new);
  }

  private void list(String lead, List<String> names, Function<String, Argument> type) {
    for (int i = 0; i < names.size(); i += NAMES_PER_NOTE) {
      List<String> some = names.subList(i, Math.min(names.size(), i + NAMES_PER_NOTE));
      table.note(
          PutCode.COLUMNS_LISTED
              .of(lead, some.stream().map(type).toList())
              .forCommands(lead + String.join(", ", some)));
    }
  }
}
