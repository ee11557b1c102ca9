package org.mesohub.forward.query;

import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.AnswerHeader;
import org.mesohub.query.AnswerSources;
import org.mesohub.query.Query;
import org.mesohub.query.QueryEdits;
import org.mesohub.query.Selection;
import org.mesohub.query.VersionRead.Context;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;
import org.mesohub.station.Ledger;
import org.mesohub.station.Renames;

/** The result of a peer's query, with a header that has the edits which matter to it. */
record ResultWithEdits(AnswerStream result, AnswerHeader header) implements AnswerStream {
  /**
   * Throws INVALID if the caller could not get the right values from the result.
   *
   * @param query as the caller sent it, with the stored names of networks
   * @param own the edits of this cluster; the header has those of the clusters behind it
   */
  static AnswerStream of(
      AnswerStream result, Query query, List<Edit> own, boolean knowsEdits, String cluster) {
    AnswerHeader header = result.header();
    Context context = Objects.requireNonNullElse(header.context(), Context.NONE);
    if (own.isEmpty() && context.edits().isEmpty() && context.moved().isEmpty()) {
      return result;
    }
    var ledger = new Ledger(Stream.concat(own.stream(), context.edits().stream()).toList());
    Context sent =
        knowsEdits
            ? context.with(bounded(ledger.all()))
            : forOlder(context, ledger, query, cluster);
    return new ResultWithEdits(result, new AnswerHeader(header.commit(), header.columns(), sent));
  }

  /** Throws INVALID if a result has versions whose coordinates the caller would have to replace. */
  static AnswerStream requireNoMoves(AnswerStream result, Query query, String cluster) {
    if (query.versions() != null) {
      requireNoMoves(
          Objects.requireNonNullElse(result.header().context(), Context.NONE).edits(), cluster);
    }
    return result;
  }

  private static void requireNoMoves(List<Edit> edits, String cluster) {
    if (edits.stream().anyMatch(edit -> edit.change() instanceof Change.Describe)) {
      throw tooOld(cluster, "has recorded a move that replaces the coordinates of these rows");
    }
  }

  private static List<Edit> bounded(List<Edit> sent) {
    if (sent.size() > QueryEdits.EDITS_MAX) {
      throw new ApiException(
          ApiException.Reason.INVALID,
          "%d rules and renames concern this query, and the limit between clusters is %d; select fewer stations, variables or days"
              .formatted(sent.size(), QueryEdits.EDITS_MAX));
    }
    return sent;
  }

  /** Null for resolved rows. */
  private static @Nullable Context forOlder(
      Context context, Ledger ledger, Query query, String cluster) {
    Selection selection = query.selection();
    Renames renames = ledger.renames();
    boolean versions = query.versions() != null;
    if (versions && !renames.released().isEmpty()) {
      throw tooOld(cluster, "has released an id of this query");
    }
    // The caller drops the rows of ids that it has not named.
    if (!selection.stations().isEmpty()
        && renames.renamed().stream()
            .filter(selection::covers)
            .flatMap(id -> versions ? renames.idsOf(id).stream() : Stream.of(renames.current(id)))
            .anyMatch(id -> !selection.covers(id))) {
      throw tooOld(cluster, "has renamed a station of this query");
    }
    if (!versions) {
      return null;
    }
    if (ledger.inForce().stream().anyMatch(edit -> edit.change() instanceof Change.Rule)) {
      throw tooOld(cluster, "has flags or adjustments for these rows");
    }
    requireNoMoves(ledger.inForce(), cluster);
    if (context.inside().crossing(selection.range()).anyMatch(selection::covers)) {
      throw tooOld(cluster, "has a station that moved into or out of this box");
    }
    return new Context(context.deletions(), context.inside().throughout(selection.range()));
  }

  private static ApiException tooOld(String cluster, String cause) {
    return new ApiException(
        ApiException.Reason.INVALID,
        "cluster %1$s %2$s, and the cluster that queries it is too old to apply that; upgrade that cluster, or query %1$s directly"
            .formatted(cluster, cause));
  }

  @Override
  public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
    return result.next(encode);
  }

  @Override
  public Future<Long> count() {
    return result.count();
  }

  @Override
  public AnswerSources sources() {
    return result.sources();
  }

  @Override
  public List<PeerOutcome> peers() {
    return result.peers();
  }

  @Override
  public void close() {
    result.close();
  }
}
