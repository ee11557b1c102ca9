package org.mesohub.quality;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.mesohub.observation.Column;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;

/** A flag or an adjustment, prepared for reads. Thread-safe. */
final class Rule {
  final Edit edit;
  final Target target;

  private final Map<Column, Adjustment> byColumn = new ConcurrentHashMap<>(2);

  Rule(Edit edit, Change.Rule change) {
    this.edit = edit;
    this.target = Objects.requireNonNull(Target.parse(change.variable()), change.variable());
  }

  boolean adjusts() {
    return edit.change() instanceof Change.Adjust;
  }

  /** Throws {@link InapplicableRuleException}. */
  Adjustment adjustment(Column column) {
    var adjust = (Change.Adjust) edit.change();
    try {
      return byColumn.computeIfAbsent(column, one -> new Adjustment(adjust, one));
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new InapplicableRuleException(
          ("adjustment %s of %s has the unit '%s', and cannot be applied to %s in '%s'; withdraw it"
                  + " with 'mesohub adjust --withdraw %1$s', or read the raw values")
              .formatted(
                  edit.id(), edit.station(), adjust.unit(), column.variable(), column.unit()));
    }
  }
}
