package org.mesohub.format.table.evidence;

import java.math.BigDecimal;
import org.mesohub.format.Question;
import org.mesohub.format.Question.Choice;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/**
 * How a column is read, and the mapping lines that would read it otherwise.
 *
 * @param reference how a mapping names it
 * @param isStated whether the sender has chosen this reading
 */
public record ColumnReading(
    String name, String reference, Column column, BigDecimal factor, boolean isStated) {
  public Question question(Finding finding) {
    Notice subject =
        PutCode.READING_DOUBTED.of(name, ColumnNames.argument(column), finding.reason());
    return finding.question(reference, subject, lines(column, factor));
  }

  Choice as(Column other, String label) {
    return new Choice(lines(other, factor), label);
  }

  Choice as(String variable, String label) {
    // The number of a further pressure says nothing about the sensors of another variable.
    return as(
        column
            .withVariable(variable)
            .withSensor(variable.contains("pressure") ? 0 : column.sensor()),
        label);
  }

  Choice in(String unit) {
    return unit.equals("1") ? as(column.withUnit(unit), "a fraction") : in(column.withUnit(unit));
  }

  /** A choice that is labelled with its unit. */
  Choice in(Column other) {
    return new Choice(lines(other, factor), PutCode.CHOICE.of(new Argument.Unit(other.unit())));
  }

  Choice scaled(String by, String label) {
    return scaled(column, by, label);
  }

  Choice scaled(Column other, String by, String label) {
    return new Choice(lines(other, factor.multiply(new BigDecimal(by))), label);
  }

  private String lines(Column target, BigDecimal by) {
    String scale = by.equals(BigDecimal.ONE) ? "" : "\nscale " + reference + " : " + by;
    return ColumnNames.describe(target) + " = " + reference + scale;
  }
}
