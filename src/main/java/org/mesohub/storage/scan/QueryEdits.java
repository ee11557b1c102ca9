package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.rules.RuleCoverage;
import org.mesohub.observation.rules.RulePeriod;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.NamedStations;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.scan.result.Moves;
import org.mesohub.storage.scan.result.Projection;

/** Selects the rules, renames and withdrawals that clusters exchange for a query. */
public final class QueryEdits {
  /** The most that a response carries; they fit into one message. */
  public static final int EDITS_MAX = 25_000;

  private final Query query;
  private final Renames ofPeers;
  private final NamedStations named;
  private final List<String> variables;
  private final Map<String, Boolean> readTargets = new HashMap<>();

  /** Whether an id is related to a named one. */
  private final Map<StationKey, Boolean> related = new HashMap<>();

  private QueryEdits(Query query, Renames ofPeers) {
    this.ofPeers = ofPeers;
    this.query = query;
    this.named = NamedStations.of(query.selection().stations());
    this.variables = variables(query);
  }

  /** Those that a query returns or tests. */
  private static List<String> variables(Query query) {
    return Stream.concat(
            query.variables().stream(),
            query.selection().where().stream().flatMap(one -> Conditions.variables(one).stream()))
        .toList();
  }

  /**
   * The edits that can change a result, in {@link Edit#ORDER}. Withdrawn ones are included with
   * their withdrawals, because another cluster may still have them in force.
   */
  public static List<Edit> of(Ledger ledger, Query query) {
    return of(ledger, query, Ledger.EMPTY);
  }

  /**
   * Also selects the edits under ids that the renames of peers, even withdrawn ones, have
   * connected.
   */
  public static List<Edit> of(Ledger ledger, Query query, Ledger ofPeers) {
    return new QueryEdits(query, ofPeers.renames()).select(ledger.all(), ledger.renames());
  }

  private List<Edit> select(List<Edit> all, Renames renames) {
    var selected = new ArrayList<Edit>();
    var targets = new HashSet<StationKey>();
    for (Edit edit : all) {
      String network = edit.station().network();
      if (edit.change() instanceof Change.Withdraw withdraw
          ? targets.contains(new StationKey(network, withdraw.target()))
          : matters(edit, renames)) {
        selected.add(edit);
        targets.add(new StationKey(network, edit.id()));
        targets.add(new StationKey(network, edit.stamp().batch()));
      }
    }
    return selected;
  }

  private boolean matters(Edit edit, Renames renames) {
    Selection selection = query.selection();
    return !(edit.change() instanceof Change.Entry)
        && !RulePeriod.reach(edit).intersect(selection.range()).isEmpty()
        && (selection.networks().isEmpty()
            || selection.networks().contains(edit.station().network()))
        && (named.isAll()
            || related.computeIfAbsent(
                edit.station(),
                id ->
                    renames.related(id).stream()
                        .flatMap(one -> ofPeers.related(one).stream())
                        .distinct()
                        .anyMatch(named::includes)))
        && (!(edit.change() instanceof Change.Rule rule) || applies(rule));
  }

  private boolean applies(Change.Rule rule) {
    boolean heedsFlags = query.quality() != Quality.KEEP || query.rules().removesBad();
    return query.rules() != RuleMode.RAW
        && (heedsFlags || !(rule instanceof Change.Flag))
        && (query.variables().isEmpty()
            || readTargets.computeIfAbsent(rule.variable(), this::isRead));
  }

  private boolean isRead(String text) {
    Target target = Objects.requireNonNull(Target.parse(text));
    List<Column> covered =
        target.variables().stream()
            .map(id -> new Column(id, "", 0, 0, "", ValueKind.DECIMAL))
            .toList();
    return target.variable().equals(Target.ALL)
        || !Projection.named(variables, covered).isEmpty()
        || variables.stream().anyMatch(target::mayChange);
  }

  /** Whether moves can change the result of a query: it returns or tests coordinates. */
  @Internal
  public static boolean heedsMoves(Query query) {
    return query.rules() != RuleMode.RAW
        && !query.history()
        && (query.variables().isEmpty()
            || query.selection().bbox() != null
            || !Projection.named(variables(query), Moves.COLUMNS).isEmpty());
  }

  /** A query that names all stored ids of the stations that it names by one. */
  public static Query withStoredIds(Query query, Ledger ledger) {
    return query.of(query.selection().withStoredIds(ledger.renames()), query.limit());
  }

  /**
   * The rows without a value that is adjusted, estimated or flagged as bad; null if there are none.
   */
  public static @Nullable AnswerBatch withoutChanged(AnswerBatch batch, Rules rules) {
    ObservationBatch rows = batch.rows();
    RuleCoverage coverage = rules.coverStored(rows);
    if (coverage.isEmpty()) {
      return batch;
    }
    var keep = new boolean[rows.rows()];
    Arrays.fill(keep, true);
    for (ColumnVector cells : rows.columns()) {
      boolean[] adjusted = coverage.adjusted(cells.column());
      @Nullable Grade[] grades = coverage.grades(cells.column());
      BitSet estimated = coverage.estimated(cells);
      for (int row = 0; row < keep.length; row++) {
        boolean changed =
            (adjusted != null && adjusted[row])
                || estimated.get(row)
                || (grades != null && grades[row] == Grade.BAD);
        keep[row] &= !(changed && cells.isPresent(row));
      }
    }
    int[] picks = IntStream.range(0, keep.length).filter(row -> keep[row]).toArray();
    return picks.length == keep.length ? batch : picks.length == 0 ? null : batch.gather(picks);
  }
}
