package org.mesohub.format.table.layout.columns;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.InputTable;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.notice.Notice;

/** Records what a planner does with each column, and builds the {@link InputTable} on demand. */
public final class ColumnUses {
  /** Names that a mapping would read as its own syntax. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "[\\p{Cntrl}\\v\\uFEFF*]| [+|:=] |^\\?$|^\\p{javaWhitespace}|\\p{javaWhitespace}$");

  private static final Pattern WORD = Pattern.compile("\\w+");
  private static final int EXAMPLES = 3;

  private final Table table;
  private boolean hasWrittenNames;
  private final Map<Integer, Use> byIndex = new HashMap<>();

  /** The variables of a long or wide table, by reference. */
  private final Map<String, Use> byName = new LinkedHashMap<>();

  private final List<String> settings = new ArrayList<>();

  /** What is done with one column; initially nothing. */
  public static final class Use {
    private String role = "";
    private int part;
    public @Nullable Column target;
    public @Nullable Notice doubt;
  }

  public ColumnUses(Table table) {
    this.table = table;
    this.hasWrittenNames = table.hasWrittenNames();
  }

  /** Refers to joined headings by name, for mappings whose reader joins them in the same way. */
  @Internal
  public void allowJoinedNames() {
    hasWrittenNames = true;
  }

  /** How a mapping names a column. */
  public String reference(int index) {
    String name = table.name(index);
    boolean usable =
        !name.isEmpty()
            && hasWrittenNames
            && table.indexesOf(name).size() == 1
            && (WORD.matcher(name).matches() || !RESERVED.matcher(name).find());
    if (usable) {
      return name;
    }
    String position = "$" + (index + 1);
    // A heading goes before a position that is written alike.
    return table.indexOf(position) < 0 || name.equals(position) ? position : "$0" + (index + 1);
  }

  public Use of(int index) {
    return byIndex.computeIfAbsent(index, any -> new Use());
  }

  /** A variable that a cell or a pattern of headings names. */
  public Use ofName(String reference) {
    return byName.computeIfAbsent(reference, any -> new Use());
  }

  /** The column that stores the values at a position; null for none. */
  public @Nullable Column target(int index) {
    Use use = byIndex.get(index);
    return use == null ? null : use.target;
  }

  /** By reference, the columns of the variables of a long or wide table. */
  public Map<String, Column> namedTargets() {
    Map<String, Column> targets = new LinkedHashMap<>();
    byName.forEach((name, use) -> {
      if (use.target != null) {
        targets.put(name, use.target);
      }
    });
    return targets;
  }

  public void role(String role, int... indexes) {
    for (int part = 0; part < indexes.length; part++) {
      Use use = of(indexes[part]);
      use.role = role;
      use.part = part;
    }
  }

  /** Adds a line of the mapping that corrects this table; without any, it cannot be corrected. */
  public void setting(String line) {
    settings.add(line);
  }

  public InputTable build() {
    return build("");
  }

  /**
   * @param draft the mapping that a refusal offers
   */
  public InputTable build(String draft) {
    boolean isWide =
        byName.keySet().stream().anyMatch(name -> name.startsWith(ColumnMapping.WILDCARD));
    List<InputTable.Source> columns = new ArrayList<>();
    for (int i = 0; i < table.width(); i++) {
      if (byIndex.containsKey(i) || (!settings.isEmpty() && !isWide)) {
        List<String> cells = table.values(i);
        Use use = byIndex.getOrDefault(i, new Use());
        columns.add(source(table.name(i), reference(i), table.heading(i), cells, use));
      }
    }
    byName.forEach(
        (name, use) -> columns.add(source(name, name, Heading.of(name), List.of(), use)));
    return new InputTable(List.copyOf(settings), columns, draft);
  }

  private static InputTable.Source source(
      String name, String reference, Heading heading, List<String> cells, Use use) {
    return new InputTable.Source(
        name,
        reference,
        cells.stream().filter(cell -> !cell.isEmpty()).limit(EXAMPLES).toList(),
        use.role,
        use.part,
        use.target,
        () -> own(heading, cells),
        use.doubt);
  }

  private static Column own(Heading heading, List<String> cells) {
    boolean isText = CellKinds.content(cells) == CellKinds.Content.TEXT;
    Column own = ColumnGuess.unknown(heading).column();
    if (Target.isAlias(own)) {
      own = ColumnNames.custom(own.variable() + "_column", heading.unit(), ValueKind.DECIMAL);
    }
    return ColumnGuess.ofKind(own, isText ? ValueKind.TEXT : ValueKind.DECIMAL);
  }
}
