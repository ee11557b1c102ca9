package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.derived.Derived;

/**
 * The constraints of a request, split: what the node can select by, and what is left to be tested
 * row by row. Conditions on values do both, a little wider for the node, so that a value as it is
 * shown, rounded, finds its row. Positions are asked for by a box, which knows station lists.
 */
final class Restriction {
  /** Texts without meaning in regular expressions, separated by bars, perhaps in parentheses. */
  private static final String ALTERNATIVES =
      "\\(?[A-Za-z0-9_ /@-]++(?:\\|[A-Za-z0-9_ /@-]++)*+\\)?";

  /** How far a value as shown may be from the one that is stored, as a share of it. */
  private static final double ROUNDED = 1e-6;

  /** What that is a share of at least: 0.0 degrees may be 273.15 K in single precision. */
  private static final double SHARED_MIN = 500;

  /** The greatest rounding error of a converted value, which has at least two decimals. */
  private static final double CONVERTED = 0.005;

  private final List<Constraint> rest = new ArrayList<>();
  private final List<Condition> where = new ArrayList<>();
  private TimeRange range = TimeRange.ALL;
  private Set<String> stations = Set.of();
  private Set<String> networks;
  private boolean nothing;
  private boolean boxed;

  /** Greatest west and south, least east and north. */
  private final double[] box = {-180, -90, 180, 90};

  Restriction(TableRequest request) {
    this.networks = request.dataset().networks();
    for (Constraint constraint : request.constraints()) {
      switch (constraint.column().source()) {
        case TIME -> time(constraint);
        case STATION -> stations = texts(constraint, stations);
        case NETWORK -> networks = texts(constraint, networks);
        case VALUE -> {
          Column quantity = constraint.column().quantity();
          if (request.derives()
              && quantity != null
              && Derived.named(quantity.variable()).isPresent()) {
            rest.add(constraint);
          } else {
            value(constraint);
          }
        }
      }
    }
  }

  private void time(Constraint constraint) {
    long micros = (long) Math.floor(constraint.number() * 1e6 + 0.5);
    if (Double.isNaN(constraint.number()) || Math.abs(constraint.number()) > 1e12) {
      rest.add(constraint);
      return;
    }
    long from = TimeRange.TIME_MIN_MICROS;
    long to = TimeRange.TIME_END_MICROS;
    switch (constraint.op()) {
      case GE -> from = micros;
      case GT -> from = micros + 1;
      case LE -> to = micros + 1;
      case LT -> to = micros;
      case EQ -> {
        from = micros;
        to = micros + 1;
      }
      default -> rest.add(constraint);
    }
    range = range.intersect(new TimeRange(from, to));
  }

  /** The texts that are still possible; all when there are none. */
  private Set<String> texts(Constraint constraint, Set<String> before) {
    boolean listed =
        constraint.op() == Constraint.Op.MATCHES
            && constraint.text().matches(ALTERNATIVES)
            && constraint.text().startsWith("(") == constraint.text().endsWith(")");
    if (constraint.op() != Constraint.Op.EQ && !listed) {
      rest.add(constraint);
      return before;
    }
    Set<String> wanted =
        listed
            ? Set.copyOf(List.of(constraint.text().replaceAll("[()]", "").split("\\|")))
            : Set.of(constraint.text());
    if (before.isEmpty()) {
      return wanted;
    }
    var both = new HashSet<>(before);
    both.retainAll(wanted);
    nothing |= both.isEmpty();
    return both.isEmpty() ? before : both;
  }

  private void value(Constraint constraint) {
    rest.add(constraint);
    Column quantity = constraint.column().quantity();
    double number = constraint.number();
    String unit = quantity == null ? null : conditionUnit(quantity);
    if (quantity == null
        || unit == null
        || constraint.column().type() != TableColumn.Type.NUMBER
        || Double.isNaN(number)) {
      return;
    }
    double slack = Math.max(SHARED_MIN, Math.abs(number)) * ROUNDED;
    if (Places.has(constraint.column())) {
      place(constraint, number - slack, number + slack);
      return;
    }
    // The table and the condition each convert a stored value, and may round it differently.
    Units.Conversion conversion = Units.conversion(quantity.unit(), unit);
    double second = conversion.isIdentity() ? 0 : CONVERTED;
    double less = conversion.apply(number - slack - CONVERTED) - second;
    double more = conversion.apply(number + slack + CONVERTED) + second;
    switch (constraint.op()) {
      case GE, GT -> add(quantity, unit, Condition.Op.GE, less);
      case LE, LT -> add(quantity, unit, Condition.Op.LE, more);
      case EQ -> {
        add(quantity, unit, Condition.Op.GE, less);
        add(quantity, unit, Condition.Op.LE, more);
      }
      default -> {}
    }
  }

  /** Of the altitude no station list is asked. */
  private void place(Constraint constraint, double less, double more) {
    int side = List.of("longitude", "latitude").indexOf(constraint.column().name());
    Constraint.Op op = constraint.op();
    if (side < 0 || op == Constraint.Op.NE) {
      return; // what has no place is in no box, and is not at any other either
    }
    boxed = true;
    if (op == Constraint.Op.GE || op == Constraint.Op.GT || op == Constraint.Op.EQ) {
      box[side] = Math.max(box[side], less);
    }
    if (op == Constraint.Op.LE || op == Constraint.Op.LT || op == Constraint.Op.EQ) {
      box[side + 2] = Math.min(box[side + 2], more);
    }
    nothing |= box[side] > box[side + 2];
  }

  /** The unit in which conditions on a quantity are read; null if none can test it. */
  private static @Nullable String conditionUnit(Column quantity) {
    return VariableDictionary.variable(quantity.variable())
        .map(Variable::unit)
        .filter(unit -> Units.convertible(quantity.unit(), unit))
        .orElse(null);
  }

  private void add(Column quantity, String unit, Condition.Op op, double bound) {
    if (!Double.isFinite(bound)) {
      return;
    }
    String text = new java.math.BigDecimal(bound, new java.math.MathContext(15)).toPlainString();
    if (text.length() <= 40) {
      name(quantity).ifPresent(name -> where.add(new Condition(name, op, List.of(text), unit)));
    }
  }

  /**
   * A name that every cluster knows, and whose condition holds wherever that on the quantity does.
   * The plain name would not see a daily mean beside an hourly one.
   */
  private static Optional<String> name(Column quantity) {
    Column plain = PlainNames.plain(quantity);
    if (plain == null || !plain.variable().equals(quantity.variable())) {
      return Optional.of(quantity.variable());
    }
    String unit = Objects.requireNonNull(conditionUnit(quantity));
    Column wanted = Column.decimal(quantity.variable(), quantity.intervalSeconds(), unit);
    return VariableDictionary.names("synoptic").entrySet().stream()
        .filter(named -> named.getValue().column().equals(wanted))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  Selection selection() {
    return new Selection(
        nothing ? new TimeRange(0, 0) : range,
        stations.stream().sorted().map(id -> new StationSelector("", id)).toList(),
        networks,
        boxed && !nothing ? new BoundingBox(box[0], box[1], box[2], box[3]) : null,
        List.copyOf(where));
  }

  List<Constraint> rest() {
    return rest;
  }
}
