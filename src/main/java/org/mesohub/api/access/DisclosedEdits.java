package org.mesohub.api.access;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.mesohub.api.StationEdits;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.proto.v1.AsideResponse;

/** Records and rules with only what is disclosed to their reader. */
record DisclosedEdits(StationEdits edits, Disclosures disclosures) implements StationEdits {
  /** The outcome of a withdrawal quotes the edits that it undoes. */
  @Override
  public Future<Outcome> edit(Request request) {
    return edits
        .edit(request)
        .map(done ->
            new Outcome(
                done.commit(),
                done.edits().stream().flatMap(this::disclosed).toList(),
                done.unchanged(),
                done.notices()));
  }

  /** Those rows have all their columns. */
  @Override
  public Future<AsideResponse> aside(Aside request) {
    return edits.aside(request.within(network -> disclosures.of(network).isWhole()));
  }

  @Override
  public Future<List<Entry>> list(Filter filter) {
    return edits
        .list(filter)
        .map(all ->
            all.stream()
                .filter(one -> coversShown(one.edit()))
                .flatMap(one ->
                    disclosed(listed(one))
                        .map(edit -> new Entry(edit, one.withdrawnBy(), one.warning())))
                .toList());
  }

  /** False for a rule whose variables are all withheld. */
  private boolean coversShown(Edit edit) {
    return !(edit.change() instanceof Change.Rule rule)
        || Target.of(rule).coversAny(disclosures.of(edit.station().network())::shows);
  }

  /** The text of a withdrawn edit is no longer public. */
  private Edit listed(Entry entry) {
    Edit edit = entry.edit();
    return entry.withdrawnBy().isEmpty() || disclosures.of(edit.station().network()).isWhole()
        ? edit
        : edit.marked(false);
  }

  private Stream<Edit> disclosed(Edit edit) {
    return disclosures.of(edit.station().network()).edit(edit).stream();
  }

  @Override
  public Future<SortedMap<StationKey, RecordHistory>> histories(Filter filter) {
    return edits
        .histories(filter)
        .map(all -> {
          all.replaceAll((station, history) -> disclosures.of(station.network()).history(history));
          return all;
        });
  }

  @Override
  public Future<String> digest(
      TimeRange range, long asOfCommit, boolean withRecords, Predicate<String> networks) {
    return edits.digest(range, asOfCommit, withRecords, networks);
  }

  @Override
  public Future<List<Column>> columnsOf(StationKey station, String heading, long micros) {
    return edits
        .columnsOf(station, heading, micros)
        .map(all ->
            all.stream()
                .filter(one -> disclosures.shows(station.network(), one.variable()))
                .toList());
  }

  @Override
  public Future<List<String>> variablesOf(String heading, Predicate<String> networks) {
    return edits
        .variablesOf(heading, networks)
        .compose(all -> {
          Future<List<String>> shown = Future.succeededFuture(new ArrayList<>());
          for (String id : all) {
            Predicate<String> showing = networks.and(network -> disclosures.shows(network, id));
            shown =
                shown.compose(found ->
                    edits
                        .variablesOf(heading, showing)
                        .map(ids -> {
                          ids.stream().filter(id::equals).findAny().ifPresent(found::add);
                          return found;
                        }));
          }
          return shown;
        });
  }

  @Override
  public Future<Map<StationKey, Set<Column>>> held(Predicate<String> networks) {
    return edits.held(networks).map(this::disclosed);
  }

  private Map<StationKey, Set<Column>> disclosed(Map<StationKey, Set<Column>> all) {
    var shown = new LinkedHashMap<StationKey, Set<Column>>();
    all.forEach((station, columns) ->
        columns.stream()
            .filter(column -> disclosures.shows(station.network(), column.variable()))
            .forEach(column ->
                shown.computeIfAbsent(station, key -> new LinkedHashSet<>()).add(column)));
    return shown;
  }
}
