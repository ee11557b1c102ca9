package org.mesohub.node.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.mesohub.node.model.oracle.Oracle;

/** The table of questions. */
final class Questions {
  /** Fills in both sides of an inquiry. */
  interface Asker {
    void ask(Inquiry inquiry) throws Exception;
  }

  /**
   * @param clusters where it is asked
   * @param supported reduces a filter to what the interface can select by
   */
  private record Question(
      String name, List<String> clusters, UnaryOperator<Filter> supported, Asker asker) {}

  /** For interfaces that never forward. */
  static final List<String> STORES = List.of(Clusters.OWNER, Clusters.COPY);

  private static final List<String> EVERYWHERE =
      List.of(Clusters.OWNER, Clusters.PEER, Clusters.COPY);
  private static final UnaryOperator<Filter> ANY = UnaryOperator.identity();

  private static final List<Question> ALL =
      List.of(
          new Question("grpc-raw", EVERYWHERE, Filter::withoutBox, GrpcQuestions::raw),
          new Question("grpc-rows", EVERYWHERE, ANY, GrpcQuestions::rows),
          new Question("grpc-frost", EVERYWHERE, ANY, GrpcQuestions::frost),
          new Question("grpc-count", EVERYWHERE, ANY, GrpcQuestions::count),
          new Question("grpc-latest", EVERYWHERE, ANY, GrpcQuestions::latest),
          new Question("export", STORES, filter -> Filter.ALL, GrpcQuestions::export),
          new Question(
              "contract-and-pages", EVERYWHERE, filter -> Filter.ALL, TableQuestions::humidities),
          new Question("erddap", EVERYWHERE, ANY, TableQuestions::erddap),
          new Question("edr", EVERYWHERE, ANY, TableQuestions::edr),
          new Question("v2-series", EVERYWHERE, ANY, SynopticQuestions::series),
          new Question("v2-metadata", EVERYWHERE, Filter::stationOnly, SynopticQuestions::metadata),
          new Question("v2-rain", EVERYWHERE, Filter::stationOnly, SynopticQuestions::rain),
          new Question("stats-daily", EVERYWHERE, ANY, StatisticsQuestions::daily),
          new Question("stats-direction", EVERYWHERE, ANY, StatisticsQuestions::direction),
          new Question("stats-derived", EVERYWHERE, ANY, StatisticsQuestions::derived),
          new Question("stats-rain", EVERYWHERE, Filter::stationOnly, StatisticsQuestions::rain),
          new Question("indices", EVERYWHERE, filter -> Filter.ALL, SummaryQuestions::indices),
          new Question("report", EVERYWHERE, filter -> Filter.ALL, SummaryQuestions::reports),
          new Question("overview", STORES, Filter::stationOnly, SummaryQuestions::overview));

  private Questions() {}

  /** Restricts a sequence to the questions whose names match a pattern. */
  static List<Step> only(String pattern, List<Step> steps) {
    return steps.stream()
        .filter(step -> !step.operation().equals("await-alerts") || "alerts".matches(pattern))
        .map(step -> step.operation().equals("ask") ? step.with("only", pattern) : step)
        .toList();
  }

  /**
   * Asks about everything, about the step's station and span, and about a box in that span. The
   * optional argument {@code only} is a pattern of the questions' names.
   */
  static void ask(Step step, Oracle oracle, Clusters clusters) throws Exception {
    clusters.settle();
    List<Filter> filters =
        List.of(
            Filter.ALL,
            new Filter(step.id(), step.span(), false),
            new Filter(null, step.span(), true));
    String only = step.arguments().getOrDefault("only", ".*");
    var wrong = new ArrayList<AssertionError>();
    for (Question question : ALL.stream().filter(one -> one.name.matches(only)).toList()) {
      try {
        ask(question, filters, step.text("copy").equals("local"), oracle, clusters);
      } catch (Inquiry.WrongAnswer e) {
        wrong.add(e);
      }
    }
    if (!wrong.isEmpty()) {
      AssertionError first = wrong.get(0);
      wrong.stream().skip(1).forEach(first::addSuppressed);
      throw first;
    }
  }

  private static void ask(
      Question question,
      List<Filter> filters,
      boolean localCopy,
      Oracle oracle,
      Clusters clusters) {
    for (String cluster : question.clusters) {
      Client client = clusters.client(cluster, localCopy && cluster.equals(Clusters.COPY));
      for (Filter filter : filters.stream().map(question.supported).distinct().toList()) {
        new Inquiry(oracle, filter, client).verify(question.name, question.asker, clusters.tally());
      }
    }
  }
}
