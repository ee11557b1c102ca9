package org.mesohub.storage.scan.oracle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Answers queries over a plain list of versions, row by row. It keeps what it has folded. */
public final class QueryOracle {
  /** Deletes the versions of earlier commits. */
  public record Deletion(long commit, Keys keys) {}

  /** The catalogue as of a commit; the histories are by current key. */
  private record State(Identities identities, TreeMap<Key, History> histories) {}

  private final List<Row> versions;
  private final List<Deletion> deletions;
  private final List<Edit> edits;
  private final Set<String> owned;
  private final Map<Long, State> states = new HashMap<>();

  /** The existing versions of a current key, each with the key under which it is stored. */
  private final class History {
    final Key key;
    final List<Row> inCommitOrder = new ArrayList<>();
    private Row folded;

    History(Key key) {
      this.key = key;
    }

    /** The winner last. */
    List<Row> ranked() {
      var ranked = new ArrayList<>(inCommitOrder);
      ranked.sort(
          Comparator.<Row, Boolean>comparing(
                  v -> owned.contains(key.station().network() + "\t" + v.origin().cluster()))
              .thenComparingLong(v -> v.origin().time())
              .thenComparing(v -> v.origin().cluster())
              .thenComparingLong(v -> v.origin().commit()));
      return ranked;
    }

    Row newest() {
      return ranked().get(inCommitOrder.size() - 1);
    }

    Row folded() {
      if (folded == null) {
        var cells = new HashMap<Channel, Object>();
        ranked().forEach(version -> Row.lay(version.cells(), cells));
        folded = new Row(key, cells, isEarly(newest()), null);
      }
      return folded;
    }
  }

  /**
   * @param versions with complete origins; those of one key and commit in the order of their put
   * @param owned networks with their owning clusters, each as "network\tcluster"
   */
  public QueryOracle(
      List<Row> versions, List<Deletion> deletions, List<Edit> edits, Set<String> owned) {
    this.versions =
        versions.stream()
            .sorted(
                Comparator.comparing(Row::key, Key.ORDER)
                    .thenComparingLong(v -> v.origin().commit()))
            .toList();
    this.deletions = deletions;
    this.edits = edits;
    this.owned = owned;
  }

  /** All versions, deleted ones too, by key, then commit, then position. */
  public List<Row> versions() {
    return versions;
  }

  private State state(long asOf) {
    return states.computeIfAbsent(asOf, this::replay);
  }

  private State replay(long asOf) {
    var identities = new Identities(edits.stream().filter(edit -> edit.commit() <= asOf).toList());
    var histories = new TreeMap<Key, History>(Key.ORDER);
    for (Row version : versions) {
      if (exists(version, asOf)) {
        histories
            .computeIfAbsent(identities.current(version.key()), History::new)
            .inCommitOrder
            .add(version);
      }
    }
    // Within a commit, the current id wins, and then the least of the former ones.
    Comparator<Row> order =
        Comparator.<Row>comparingLong(v -> v.origin().commit())
            .thenComparing(v -> identities.isCurrent(v.key()))
            .thenComparing(v -> v.key().station().id(), Comparator.reverseOrder());
    histories.values().forEach(history -> history.inCommitOrder.sort(order));
    return new State(identities, histories);
  }

  private boolean exists(Row version, long asOf) {
    long commit = version.origin().commit();
    return commit <= asOf
        && deletions.stream()
            .filter(deletion -> commit < deletion.commit && deletion.commit <= asOf)
            .noneMatch(
                deletion -> deletion.keys.contains(version.key().station(), version.key().time()));
  }

  private static boolean isEarly(Row version) {
    return version.key().time() > version.origin().time();
  }

  /** The rows of some current keys, as they are stored. */
  public List<Row> rows(Predicate<Key> keys, long asOf) {
    return state(asOf).histories.values().stream()
        .filter(history -> keys.test(history.key))
        .map(History::folded)
        .toList();
  }

  /** The rows that match after their review, as they are stored. */
  public List<Row> rows(Request request) {
    Identities identities = state(request.asOf()).identities;
    Predicate<Key> selected =
        key ->
            identities.names(key.station()).stream()
                .anyMatch(name -> request.keys().contains(name, key.time()));
    return rows(selected, request.asOf()).stream()
        .filter(row -> Conditions.areMet(review(row, request).row(), request))
        .toList();
  }

  public List<Row> query(Request request) {
    List<Row> rows = rows(request);
    if (request.history()) {
      var all = new ArrayList<Row>();
      for (Row row : rows) {
        for (Row version : state(request.asOf()).histories.get(row.key()).inCommitOrder) {
          all.add(new Row(row.key(), version.cells(), isEarly(version), version.origin()));
        }
      }
      rows = all;
    }
    return project(rows.stream().limit(request.limit()).toList(), request);
  }

  public List<Row> latest(Request request) {
    Map<Station, Row> latest =
        new TreeMap<>(Comparator.comparing(Station::network).thenComparing(Station::id));
    var measured = new HashMap<Station, Row>();
    for (Row row : rows(request)) {
      latest.put(row.key().station(), row);
      if (hasMeasurement(review(row, request).row(), request)) {
        measured.put(row.key().station(), row);
      }
    }
    if (request.quality() == Request.Quality.REMOVE) {
      // A row that has lost all its measurements gives way to the latest one that has some.
      latest.replaceAll((station, row) ->
          hasMeasurement(row, request) ? measured.getOrDefault(station, row) : row);
    }
    return project(List.copyOf(latest.values()), request);
  }

  /** Whether a request returns a number of a row, other than its position. */
  private static boolean hasMeasurement(Row row, Request request) {
    return row.cells().entrySet().stream()
        .filter(cell -> Review.isMeasured(cell.getKey()) && isReturned(cell.getKey(), request))
        .anyMatch(cell -> !cell.getValue().equals(Channel.MISSING));
  }

  private static boolean isReturned(Channel column, Request request) {
    List<String> variables =
        request.variables().stream()
            .filter(name -> !name.equals(Dictionary.FAILED_CHECKS.variable()))
            .map(name -> Dictionary.named(name).variable())
            .toList();
    return variables.isEmpty() || variables.contains(column.variable());
  }

  /** The origin of the newest version of a current key. */
  public Stamp stamp(Key key, long asOf) {
    return state(asOf).histories.get(key).newest().origin();
  }

  /** A bad value that the request removes gives way to a value under another id of its station. */
  private Review review(Row row, Request request) {
    State state = state(request.asOf());
    List<Row> ranked = state.histories.get(row.key()).ranked();
    var cells = new HashMap<Channel, Object>();
    var rules = new HashMap<Channel, List<Edit>>();
    for (Row version : ranked) {
      var own = new HashMap<>(version.cells());
      for (Row rival : ranked) {
        if (!rival.key().equals(version.key())) {
          rival
              .cells()
              .forEach((column, cell) -> {
                if (!cell.equals(Channel.MISSING)
                    && isRemoved(version, column, request)
                    && !isRemoved(rival, column, request)) {
                  own.keySet().removeIf(column::replaces);
                }
              });
        }
      }
      Row.lay(own, cells);
      List<Edit> made = state.identities.rulesFor(version.key());
      own.keySet().forEach(column -> rules.put(column, made));
    }
    return Review.of(request.history() ? row : row.with(cells), request, rules::get);
  }

  private boolean isRemoved(Row version, Channel column, Request request) {
    List<Edit> rules = state(request.asOf()).identities.rulesFor(version.key());
    return request.rules() != Request.Rules.RAW
        && request.removesBad()
        && Review.grade(rules, column, version.key().time()).equals("bad");
  }

  private List<Row> project(List<Row> rows, Request request) {

    var stored = new HashSet<Channel>();
    rows.forEach(row -> stored.addAll(row.cells().keySet()));
    var shown = new LinkedHashMap<Channel, Channel>();
    for (Channel column : Dictionary.inResultOrder(stored)) {
      if (isReturned(column, request)) {
        shown.put(column, Dictionary.shown(column, request.units()));
      }
    }
    var result = new ArrayList<Row>();
    for (Row row : rows) {
      Stamp origin = request.stamped() ? stamp(row.key(), request.asOf()) : row.origin();
      Map<Channel, Object> cells = cells(review(row, request), shown, request);
      result.add(new Row(row.key(), cells, row.isEarly(), origin));
    }
    return result;
  }

  /** Of the stored columns that are shown as one, the first with a value fills it. */
  private static Map<Channel, Object> cells(
      Review review, Map<Channel, Channel> shown, Request request) {
    boolean marks =
        request.quality() == Request.Quality.MARK || request.rules() == Request.Rules.WITHOUT_BAD;
    var cells = new HashMap<Channel, Object>();
    var failed = new ArrayList<String>();
    var adjusted = new ArrayList<String>();
    shown.forEach((column, target) -> {
      Object cell = review.row().cells().get(column);
      if (cell != null && cells.getOrDefault(target, Channel.MISSING).equals(Channel.MISSING)) {
        cells.put(target, Dictionary.convert(cell, column.unit(), target.unit()));
      }
      if (marks && review.failed().containsKey(column)) {
        failed.add(Dictionary.label(target) + ":" + review.failed().get(column));
      }
      if (review.adjusted().contains(column)) {
        adjusted.add(Dictionary.label(target));
      }
    });
    putWords(cells, Dictionary.FAILED_CHECKS, failed);
    putWords(cells, Dictionary.ADJUSTED, adjusted);
    return cells;
  }

  private static void putWords(Map<Channel, Object> cells, Channel column, List<String> words) {
    if (!words.isEmpty()) {
      cells.put(column, "'" + String.join(" ", words.stream().sorted().toList()));
    }
  }
}
