package org.mesohub.federation.query;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.ForwardingResult;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.QueryEdits;
import org.mesohub.storage.scan.VersionRead.Context;

/** The result of a peer's query, with a header that has the edits which matter to it. */
final class ResultWithEdits extends ForwardingResult {
  private final AnswerHeader header;

  private ResultWithEdits(AnswerStream result, AnswerHeader header) {
    super(result);
    this.header = header;
  }

  /**
   * Throws INVALID if there are too many edits.
   *
   * @param own the edits of this cluster; the header has those of the clusters behind it
   */
  static AnswerStream of(AnswerStream result, List<Edit> own) {
    AnswerHeader header = result.header();
    Context context = Objects.requireNonNullElse(header.context(), Context.NONE);
    if (own.isEmpty() && context.edits().isEmpty() && context.moved().isEmpty()) {
      return result;
    }
    var ledger = new Ledger(Stream.concat(own.stream(), context.edits().stream()).toList());
    Context sent = context.with(bounded(ledger.all()));
    return new ResultWithEdits(result, new AnswerHeader(header.commit(), header.columns(), sent));
  }

  private static List<Edit> bounded(List<Edit> sent) {
    if (sent.size() > QueryEdits.EDITS_MAX) {
      throw ApiException.invalid(
          "%d rules and renames concern this query, and the limit between clusters is %d; select fewer stations, variables or days"
              .formatted(sent.size(), QueryEdits.EDITS_MAX));
    }
    return sent;
  }

  @Override
  public AnswerHeader header() {
    return header;
  }
}
