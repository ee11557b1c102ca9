package org.mesohub.storage.scan.oracle;

import java.math.BigDecimal;
import java.util.List;
import org.mesohub.storage.scan.oracle.Request.Condition;

/** Whether a row is in the box of a request and meets its conditions. */
final class Conditions {
  private Conditions() {}

  static boolean areMet(Row row, Request request) {
    return (request.box() == null || isInBox(row, request.box()))
        && request.where().stream().allMatch(condition -> satisfies(row, condition));
  }

  private static boolean isInBox(Row row, Request.Box box) {
    return row.cells().get(Dictionary.LATITUDE) instanceof Digits latitude
            && row.cells().get(Dictionary.LONGITUDE) instanceof Digits longitude
        ? box.contains(longitude.value().doubleValue(), latitude.value().doubleValue())
        : box.listed().test(row.key().station());
  }

  private static boolean satisfies(Row row, Condition condition) {
    Channel named = Dictionary.named(condition.name());
    String unit = condition.unit().isEmpty() ? named.unit() : Dictionary.unitCode(condition.unit());
    return row.cells().entrySet().stream()
        .anyMatch(cell ->
            cell.getKey().variable().equals(named.variable())
                && (named.seconds() == 0 || cell.getKey().seconds() == named.seconds())
                && !cell.getValue().equals(Channel.MISSING)
                && satisfies(cell.getValue(), cell.getKey().unit(), unit, condition));
  }

  private static boolean satisfies(Object cell, String from, String to, Condition condition) {
    if (cell instanceof String text) {
      boolean isAmong = condition.values().contains(text.substring(1));
      return isAmong == (condition.op() != Request.Op.NE);
    }
    List<Integer> orders =
        condition.values().stream().map(constant -> compare(cell, from, to, constant)).toList();
    int order = orders.get(0);
    return switch (condition.op()) {
      case EQ -> order == 0;
      case NE -> order != 0;
      case LT -> order < 0;
      case LE -> order <= 0;
      case GT -> order > 0;
      case GE -> order >= 0;
      case IN -> orders.contains(0);
    };
  }

  private static int compare(Object cell, String from, String to, String constant) {
    if (cell instanceof Float value) {
      return from.equals(to)
          ? Float.compare(value, Float.parseFloat(constant))
          : Double.compare(Dictionary.convertFloat(value, from, to), Double.parseDouble(constant));
    }
    var shown = (Digits) Dictionary.convert(cell, from, to);
    return shown.value().compareTo(new BigDecimal(constant));
  }
}
