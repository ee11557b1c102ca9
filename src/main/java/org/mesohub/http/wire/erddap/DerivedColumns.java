package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.storage.scan.derived.Derivation;
import org.mesohub.storage.scan.derived.Derived;

/** The columns that {@code &.derive=true} adds to a dataset. */
final class DerivedColumns {
  static final TableColumn MARKS = TableColumns.of(Derivation.MARKS, false);

  private DerivedColumns() {}

  static List<TableColumn> with(List<TableColumn> stored) {
    var all = new ArrayList<>(stored);
    for (Derived derived : Derived.values()) {
      if (stored.stream().noneMatch(column -> column.name().equals(derived.variable()))) {
        all.add(TableColumns.of(derived.column(), false));
      }
    }
    all.remove(MARKS);
    all.add(MARKS);
    return all;
  }

  static Optional<Derived> of(TableColumn column) {
    return Derived.named(column.name()).filter(one -> one.variable().equals(column.name()));
  }
}
