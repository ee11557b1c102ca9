package org.mesohub.node.model.oracle;

import static org.mesohub.node.model.oracle.Variable.DIRECTION;
import static org.mesohub.node.model.oracle.Variable.SPEED;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A station with its records and rows, at one point of a sequence. */
public final class Station {
  private final Register register;
  private final String qualifier;
  private final Register.Entry entry;
  private final List<Description> records;
  private final List<Row> rows = new ArrayList<>();

  /** The coordinates that were put, by slot. */
  private final TreeMap<Integer, Place> reported = new TreeMap<>();

  Station(Register register, String id, String qualifier, Map<Writes.Cell, Writes.Version> stored) {
    this.qualifier = qualifier;
    this.register = register;
    this.entry = register.entry(id);
    this.records = register.records(id).whole().bySlot();
    var rivals = new TreeMap<Integer, Map<Writes.Cell, Writes.Version>>();
    var newest = new TreeMap<Integer, Map<Variable, Writes.Version>>();
    stored.forEach((cell, version) -> {
      if (entry.keys.contains(cell.key())) {
        rivals.computeIfAbsent(cell.key().slot(), absent -> new HashMap<>()).put(cell, version);
        newest
            .computeIfAbsent(cell.key().slot(), absent -> new TreeMap<>())
            .merge(cell.variable(), version, Station::later);
      }
    });
    newest.forEach((slot, versions) -> reported.put(slot, Place.of(values(versions))));
    reported.values().removeIf(Objects::isNull);
    newest.forEach((slot, versions) ->
        rows.add(row(slot, versions, preferringGood(versions, rivals.get(slot)))));
  }

  /** The current id. */
  public String id() {
    return qualified(entry.id);
  }

  /** The current id and the former ones that are not released. */
  public List<String> ids() {
    return register.ids(entry).stream().map(this::qualified).toList();
  }

  public String network() {
    return id().substring(0, id().indexOf('/'));
  }

  private String qualified(String id) {
    return id.replace("/", qualifier + "/");
  }

  /** The keys of the rows that belong to this station, or would if they were put. */
  public Set<Key> keys(Span span) {
    return entry.keys.stream().filter(key -> span.contains(key.slot())).collect(Collectors.toSet());
  }

  /** In time order. */
  public List<Row> rows() {
    return rows;
  }

  public Span span() {
    return Span.around(rows.stream().mapToInt(Row::slot));
  }

  public Description record(int slot) {
    return records.get(slot);
  }

  public boolean hasRecords() {
    return !records.stream().allMatch(Description.NONE::equals);
  }

  public boolean exists() {
    return !rows.isEmpty() || hasRecords();
  }

  public boolean has(Rule rule) {
    return entry.keys.stream().anyMatch(key -> register.rules(key).contains(rule));
  }

  /** The first key of the instruments that report under a key. */
  public Key instrument(Key key) {
    return register.instrument(key);
  }

  /** The slots at which the recorded place changes. */
  public IntStream moves() {
    return IntStream.rangeClosed(1, Span.NOW)
        .filter(slot -> !Objects.equals(record(slot).place(), record(slot - 1).place()));
  }

  /** The place of the station as a whole: that of its rows at the time, else that of its record. */
  public @Nullable Place site(int slot) {
    Map.Entry<Integer, Place> last = reported.floorEntry(slot);
    if (last != null) {
      return afterMoves(slot, last.getValue());
    }
    // The first coordinates also stand for earlier times, unless the station moved before them.
    return reported.isEmpty() || isMobile() || moves().anyMatch(move -> move <= reported.firstKey())
        ? record(slot).place()
        : reported.firstEntry().getValue();
  }

  /** The place of a row for EDR and derived variables, which fall back on the other rows. */
  public @Nullable Place placeOrSite(Row row) {
    return row.place() == null ? site(row.slot()) : row.place();
  }

  /** The present description. A field that is unknown now has its last known value. */
  public Description listed() {
    Description listed = record(Span.NOW).withPlace(site(Span.NOW));
    for (int slot = Span.NOW; slot >= 0; slot--) {
      listed = listed.orElse(record(slot));
    }
    return listed;
  }

  /** The last row that has a value of a variable which is not flagged as bad. */
  public @Nullable Row lastGood(Variable variable) {
    return rows.stream()
        .filter(row -> row.good().containsKey(variable))
        .reduce(null, (earlier, later) -> later);
  }

  Set<Key> origins() {
    return entry.origins;
  }

  boolean isBad(Key key, Variable variable) {
    return estimate(key, variable).isEmpty()
        && rules(key, variable).stream()
            .filter(Rule::isFlag)
            .reduce((earlier, later) -> later)
            .filter(flag -> flag.kind() == Rule.Kind.BAD)
            .isPresent();
  }

  double adjusted(Key key, Variable variable, double value) {
    double result = value;
    for (Rule rule : rules(key, variable)) {
      result = rule.apply(result, key.slot());
    }
    return estimate(key, variable).orElse(result);
  }

  private Optional<Double> estimate(Key key, Variable variable) {
    return rules(key, variable).stream()
        .filter(rule -> rule.kind() == Rule.Kind.ESTIMATE)
        .map(Rule::amount)
        .reduce((earlier, later) -> later);
  }

  private List<Rule> rules(Key key, Variable variable) {
    return register.rules(key).stream()
        .filter(rule -> rule.variables().contains(variable))
        .toList();
  }

  private static Writes.Version later(Writes.Version a, Writes.Version b) {
    return a.step() > b.step() ? a : b;
  }

  /** By variable, the latest version of any id that is not bad, else the latest. */
  private Map<Variable, Writes.Version> preferringGood(
      Map<Variable, Writes.Version> newest, Map<Writes.Cell, Writes.Version> all) {
    var good = new TreeMap<Variable, Writes.Version>();
    all.forEach((cell, version) -> {
      if (!isBad(version, cell.variable(), all.get(new Writes.Cell(cell.key(), SPEED)))) {
        good.merge(cell.variable(), version, Station::later);
      }
    });
    newest.forEach(good::putIfAbsent);
    return good;
  }

  private boolean isBad(Writes.Version version, Variable variable, Writes.@Nullable Version speed) {
    return isBad(version.key(), variable)
        || (variable == DIRECTION
            && speed != null
            && speed.value() == 0
            && isBad(speed.key(), SPEED));
  }

  private Row row(
      int slot, Map<Variable, Writes.Version> newest, Map<Variable, Writes.Version> preferred) {
    Map<Variable, Double> good = reviewed(slot, preferred);
    good.keySet()
        .removeIf(variable -> isBad(preferred.get(variable), variable, preferred.get(SPEED)));
    Place place =
        reported.containsKey(slot) ? afterMoves(slot, reported.get(slot)) : record(slot).place();
    return new Row(id(), slot, values(newest), reviewed(slot, newest), good, place, preferred);
  }

  private Map<Variable, Double> reviewed(int slot, Map<Variable, Writes.Version> versions) {
    Map<Variable, Double> values = values(versions);
    versions.forEach((variable, version) -> {
      if (!Row.isCalm(versions) || (variable != SPEED && variable != DIRECTION)) {
        values.put(variable, adjusted(version.key(), variable, version.value()));
      }
    });
    if (reported.containsKey(slot)) {
      values.putAll(afterMoves(slot, reported.get(slot)).cells());
    }
    return values;
  }

  /** A recorded move prevails over coordinates that the files keep repeating. */
  private Place afterMoves(int slot, Place own) {
    int move = moves().filter(start -> start <= slot).max().orElse(0);
    boolean assumed =
        record(0).place() == null
            && arrivals().size() <= 2
            && reported.firstEntry().getValue().equals(own);
    boolean repeated = assumed || reported.headMap(move).containsValue(own);
    return move > 0 && repeated && !isMobile() && record(slot).place() != null
        ? record(slot).place()
        : own;
  }

  /** The slots at which the rows show a new place. */
  private List<Integer> arrivals() {
    return reported.keySet().stream()
        .filter(slot ->
            reported.lowerKey(slot) == null
                || !reported.lowerEntry(slot).getValue().equals(reported.get(slot)))
        .toList();
  }

  /** Whether the rows show more than two places, and on average a new one daily. */
  private boolean isMobile() {
    List<Integer> arrivals = arrivals();
    int moves = arrivals.size() - 1;
    return moves > 1 && arrivals.get(moves) - arrivals.get(0) <= moves * Span.SLOTS_PER_DAY;
  }

  private static Map<Variable, Double> values(Map<Variable, Writes.Version> versions) {
    var values = new TreeMap<Variable, Double>();
    versions.forEach((variable, version) -> values.put(variable, version.value()));
    return values;
  }
}
