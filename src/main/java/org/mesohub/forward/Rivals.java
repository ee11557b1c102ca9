package org.mesohub.forward;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;

/**
 * All rows of the days and networks that several clusters have, whatever their values: where a
 * query chooses rows by their values, a copy that was chosen counts only if no newer row of its key
 * is elsewhere that was not. Only keys and stamps matter, so that one column comes with them.
 * Belongs to one context.
 */
final class Rivals {
  /** There are no copies, or rows are not chosen by their values. */
  static final Rivals NONE = new Rivals(List.of());

  private static final List<String> ONE_VARIABLE = List.of("air_temperature");

  private final List<PeerAsk> asked;
  private final List<RowSource> sources = new ArrayList<>();

  /**
   * @param asked not yet begun
   */
  Rivals(List<PeerAsk> asked) {
    this.asked = asked;
  }

  /** Whether a query chooses rows by their values; positions are such as well. */
  static boolean matter(Query query) {
    return !query.selection().where().isEmpty() || query.selection().bbox() != null;
  }

  /** The same query for all rows. */
  static Query of(Query query) {
    Selection chosen = query.selection();
    var all = new Selection(chosen.range(), chosen.stations(), chosen.networks(), null, List.of());
    return new Query(all, ONE_VARIABLE, "source", 0, false, 0).stamp();
  }

  /**
   * Begins before the answers do that these are compared with: what changes in between is newer
   * there.
   *
   * @param own query for what is here; null: nothing is
   */
  Future<Rivals> begin(NodeApi local, String cluster, @Nullable Query own) {
    var begun = new ArrayList<Future<?>>();
    asked.forEach(ask -> begun.add(ask.begin()));
    if (own != null) {
      begun.add(
          local
              .query(own)
              .map(
                  answer -> {
                    add(answer, cluster);
                    return answer;
                  }));
    }
    return begun.isEmpty()
        ? Future.succeededFuture(this)
        : Future.join(begun)
            .onFailure(e -> close())
            .map(
                all -> {
                  asked.stream().filter(PeerAsk::hasRows).forEach(sources::add);
                  return this;
                });
  }

  private void add(AnswerStream answer, String cluster) {
    sources.add(new LocalRows(answer, cluster));
  }

  /** Those that have rows. */
  List<RowSource> sources() {
    return sources;
  }

  /** Clusters of which it is not known in whole whether they have newer rows. */
  List<PeerOutcome> incomplete() {
    return asked.stream().map(PeerAsk::outcome).filter(PeerOutcome::isIncomplete).toList();
  }

  void close() {
    sources.forEach(RowSource::close);
    asked.forEach(PeerAsk::close);
  }
}
