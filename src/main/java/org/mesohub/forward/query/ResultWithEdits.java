package org.mesohub.forward.query;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.ForwardingResult;
import org.mesohub.catalog.Snapshots;
import org.mesohub.query.AnswerHeader;
import org.mesohub.query.Query;
import org.mesohub.query.QueryEdits;
import org.mesohub.query.Selection;
import org.mesohub.query.VersionRead.Context;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;
import org.mesohub.station.Ledger;

/** The result of a peer's query, with a header that has the edits which matter to it. */
final class ResultWithEdits extends ForwardingResult {
  private final AnswerHeader header;

  private ResultWithEdits(AnswerStream result, AnswerHeader header) {
    super(result);
    this.header = header;
  }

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

  /**
   * Throws INVALID if a result has versions to which a caller of 0.3.0 would have to apply a move,
   * a join or a release.
   */
  static AnswerStream requireOlderEdits(AnswerStream result, Query query, String cluster) {
    if (query.versions() != null) {
      requireOlderEdits(
          Objects.requireNonNullElse(result.header().context(), Context.NONE).edits(), cluster);
    }
    return result;
  }

  private static void requireOlderEdits(List<Edit> edits, String cluster) {
    if (edits.stream().anyMatch(edit -> edit.change() instanceof Change.Describe)) {
      throw tooOld(cluster, "has recorded a move that replaces the coordinates of these rows");
    }
    if (edits.stream()
        .anyMatch(edit -> Snapshots.levelOf(edit.change()) == Snapshots.WITH_DATED_IDS)) {
      throw tooOld(cluster, "has joined stations or released an id of this query");
    }
  }

  private static List<Edit> bounded(List<Edit> sent) {
    if (sent.size() > QueryEdits.EDITS_MAX) {
      throw ApiException.invalid(
          "%d rules and renames concern this query, and the limit between clusters is %d; select fewer stations, variables or days"
              .formatted(sent.size(), QueryEdits.EDITS_MAX));
    }
    return sent;
  }

  /** The context for a caller that does not support edits; null for resolved rows. */
  private static @Nullable Context forOlder(
      Context context, Ledger ledger, Query query, String cluster) {
    // The caller drops the rows of ids that it has not named.
    if (QueryEdits.returnsOtherIds(query, ledger)) {
      throw tooOld(cluster, "has renamed a station of this query");
    }
    if (query.versions() == null) {
      return null;
    }
    if (ledger.inForce().stream().anyMatch(edit -> edit.change() instanceof Change.Rule)) {
      throw tooOld(cluster, "has flags or adjustments for these rows");
    }
    requireOlderEdits(ledger.inForce(), cluster);
    Selection selection = query.selection();
    if (context.inside().crossing(selection.range()).anyMatch(selection::covers)) {
      throw tooOld(cluster, "has a station that moved into or out of this box");
    }
    return new Context(context.deletions(), context.inside().throughout(selection.range()));
  }

  private static ApiException tooOld(String cluster, String cause) {
    return ApiException.invalid(
        "cluster %1$s %2$s, and the cluster that queries it is too old to apply that; upgrade that cluster, or query %1$s directly"
            .formatted(cluster, cause));
  }

  @Override
  public AnswerHeader header() {
    return header;
  }
}
