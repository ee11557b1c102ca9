package org.mesohub.query.question;

import io.vertx.core.Future;
import java.util.stream.Stream;
import org.mesohub.api.access.NetworkView;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.overview.OverviewRequest;

/** Makes the {@link Plan} of a question, for a client and for a peer alike. */
final class QuestionPlanner {

  private QuestionPlanner() {}

  /**
   * @param question with the stored names of networks
   */
  static Future<Plan> plan(Answerer answerer, Question question) {
    ReadContext context = answerer.context();
    NetworkView view = context.view();
    var reader =
        new Owners.Reader(
            context.reach(),
            view::shows,
            context.readable(),
            network -> view.showsWhole(network) || namesOnlyShownColumns(question, view, network),
            view::showsWhole);
    return context
        .version()
        .compose(current -> answerer.owners().plan(rows(question), reader))
        .map(plan ->
            question instanceof Question.Overview ? forOverview(plan, context.nowMicros()) : plan);
  }

  /**
   * An owner may disclose more to this cluster than this cluster does to its caller, and may know
   * any other name than the dictionary's as the heading of such a column. The states of an overview
   * are filtered when they arrive, but the rows of a table are not.
   */
  private static boolean namesOnlyShownColumns(
      Question question, NetworkView view, String network) {
    Stream<String> names =
        Stream.concat(
            question.variables().stream(),
            question.selection().where().stream().map(Condition::variable));
    return !(question instanceof Question.Table)
        && names.noneMatch(StoredNames::mayBeOwnColumn)
        && view.scope().permits(network)
        && view.disclosures().of(network).withheld().isEmpty();
  }

  /** A cluster keeps one overview for all its readers, of its own rows and rules. */
  private static Plan forOverview(Plan plan, long nowMicros) {
    TimeRange recent = OverviewRequest.ruledTimes(nowMicros);
    if (!plan.fetched().isEmpty()
        || plan.owners().stream()
            .flatMap(one -> one.rules().stream())
            .anyMatch(rule -> rule.overlaps(recent))) {
      throw Owners.declined(
          "an overview cannot use the rows or the recent rules of another cluster");
    }
    return plan;
  }

  /** The selection with the times whose rows the result depends on, for the Bloom filters. */
  static Selection rows(Question question) {
    if (!(question instanceof Question.Statistics statistics)) {
      return question.selection();
    }
    TimeRange range = statistics.requestAsWritten().query().selection().range();
    return question.selection().withRange(statistics.daily().empty ? TimeRange.ALL : range);
  }
}
