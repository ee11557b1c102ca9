package org.mesohub.format.table.layout.mapped;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.table.mapping.Glob;

/** Resolves a mapping's references, and remembers which columns of the table have a use. */
final class UsedColumns {
  private final Table table;
  private final ColumnMapping mapping;
  private final Set<Integer> used = new HashSet<>();
  private int lastUsed;

  UsedColumns(Table table, ColumnMapping mapping) {
    this.table = table;
    this.mapping = mapping;
  }

  int index(String reference) {
    int index = References.find(table, reference);
    if (index < 0) {
      throw References.absent(reference);
    }
    if (!References.isPosition(reference) && table.indexesOf(table.name(index)).size() > 1) {
      throw new FormatException(
          "the table has two columns '%s'; rename one of them, or map it by its position, $%d"
              .formatted(reference, index + 1));
    }
    return use(index);
  }

  int use(int index) {
    lastUsed = Math.max(lastUsed, index);
    used.add(index);
    return index;
  }

  int[] indexes(Role role) {
    return mapping.roles().getOrDefault(role, List.of()).stream()
        .filter(name -> !mapping.isOptional(role) || References.find(table, name) >= 0)
        .mapToInt(this::index)
        .toArray();
  }

  boolean isIgnored(int index) {
    return table.name(index).isEmpty()
        || Glob.matchesAny(mapping.source().ignored(), table.name(index));
  }

  /** As {@link #use}, for a column that short rows may lack. */
  void mention(int index) {
    used.add(index);
  }

  boolean isUsed(int index) {
    return used.contains(index);
  }

  List<Integer> unused() {
    return IntStream.range(0, table.width()).filter(i -> !isUsed(i)).boxed().toList();
  }

  int last() {
    return lastUsed;
  }
}
