package org.mesohub.node.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.mesohub.node.model.oracle.View;
import org.mesohub.node.model.oracle.World;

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
  static final List<String> STORES = List.of(World.OWNER, World.COPY, World.PARTNER);

  private static final List<String> EVERYWHERE =
      List.of(World.OWNER, World.PEER, World.COPY, World.PARTNER);
  private static final UnaryOperator<Filter> ANY = UnaryOperator.identity();

  /** The 2018 contract cannot limit a read to one cluster. */
  private static final String WITHOUT_SCOPE = "contract-and-pages";

  private static final List<Question> ALL =
      List.of(
          new Question("grpc-raw", EVERYWHERE, Filter::withoutBox, GrpcQuestions::raw),
          new Question("grpc-rows", EVERYWHERE, ANY, GrpcQuestions::rows),
          new Question("grpc-kept", EVERYWHERE, ANY, GrpcQuestions::kept),
          new Question("grpc-frost", EVERYWHERE, ANY, GrpcQuestions::frost),
          new Question("grpc-count", EVERYWHERE, ANY, GrpcQuestions::count),
          new Question("grpc-latest", EVERYWHERE, ANY, GrpcQuestions::latest),
          new Question("export", STORES, filter -> Filter.ALL, GrpcQuestions::export),
          new Question(
              WITHOUT_SCOPE,
              EVERYWHERE,
              filter -> Filter.ALL.in(Objects.requireNonNullElse(filter.network(), Draw.NETWORK)),
              TableQuestions::humidities),
          new Question("erddap", EVERYWHERE, ANY, TableQuestions::erddap),
          new Question("edr", EVERYWHERE, ANY, TableQuestions::edr),
          new Question("v2-series", EVERYWHERE, ANY, SynopticQuestions::series),
          new Question("v2-metadata", EVERYWHERE, Filter::stationOnly, SynopticQuestions::metadata),
          new Question("v2-rain", EVERYWHERE, Filter::stationOnly, SynopticQuestions::rain),
          new Question("stats-daily", EVERYWHERE, ANY, StatisticsQuestions::daily),
          new Question("stats-direction", EVERYWHERE, ANY, StatisticsQuestions::direction),
          new Question("stats-derived", EVERYWHERE, ANY, StatisticsQuestions::derived),
          new Question("stats-rain", EVERYWHERE, Filter::stationOnly, StatisticsQuestions::rain),
          new Question("indices", EVERYWHERE, Filter::networkOnly, SummaryQuestions::indices),
          new Question("download", EVERYWHERE, Filter::networkOnly, SummaryQuestions::download),
          new Question("report", EVERYWHERE, Filter::networkOnly, SummaryQuestions::reports),
          new Question("overview", STORES, Filter::stationOnly, SummaryQuestions::overview),
          new Question(
              "overview-all",
              List.of(World.PARTNER),
              Filter::stationOnly,
              SummaryQuestions::federatedOverview));

  private Questions() {}

  /** Restricts a sequence to the questions whose names match a pattern. */
  static List<Step> only(String pattern, List<Step> steps) {
    return steps.stream()
        .filter(step -> !step.operation().equals("await-alerts") || "alerts".matches(pattern))
        .map(step -> step.operation().equals("ask") ? step.with("only", pattern) : step)
        .toList();
  }

  /**
   * Asks every cluster that is up. The optional arguments {@code only} and {@code at} are patterns
   * of the names of questions and clusters. The farm is asked only by {@code at=farm}.
   */
  static void ask(Step step, World world, Clusters clusters) throws Exception {
    ShareOperations.settle(world, clusters);
    if (isForFarm(step)) {
      ShareOperations.passOn(clusters);
      if (step.arguments().containsKey("direct")) {
        ShareOperations.linkFarm(step.text("direct"), clusters);
      }
      clusters.settle();
    }
    String only = step.arguments().getOrDefault("only", ".*");
    var wrong = new ArrayList<AssertionError>();
    for (Question question : ALL.stream().filter(one -> one.name.matches(only)).toList()) {
      try {
        ask(question, step, world, clusters);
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

  private static boolean isForFarm(Step step) {
    return World.FARM.equals(step.arguments().get("at"));
  }

  /** The farm must see the owner's network, and nothing of the hub's. */
  private static void askFarm(Question question, Step step, World world, Clusters clusters) {
    String network = Draw.NETWORK + "@" + World.OWNER;
    View view = View.complete(world.share(World.OWNER, Draw.NETWORK).readable());
    Filter all = question.name.equals(WITHOUT_SCOPE) ? Filter.ALL.in(network) : Filter.ALL;
    Stream.of(
            all,
            Filter.station(step.id(), step.span()).in(network),
            Filter.box(step.span()).in(network))
        .map(question.supported)
        .distinct()
        .forEach(filter ->
            new Inquiry(view, filter, clusters.client(World.FARM, false))
                .verify(question.name, question.asker, clusters.tally()));
  }

  private static void ask(Question question, Step step, World world, Clusters clusters) {
    if (isForFarm(step) && !question.clusters.equals(STORES)) {
      askFarm(question, step, world, clusters);
    }
    for (String cluster : question.clusters) {
      if (!world.isUp(cluster) || !cluster.matches(step.arguments().getOrDefault("at", ".*"))) {
        continue;
      }

      boolean local =
          step.text("copy").equals("local")
              && !question.name.equals(WITHOUT_SCOPE)
              && (cluster.equals(World.COPY)
                  || (cluster.equals(World.PARTNER)
                      && world.share(World.OWNER, Draw.NETWORK).isCopying()));
      Client client = clusters.client(cluster, local);
      View view = world.view(cluster, local || question.clusters.equals(STORES));

      filters(step, cluster, world).stream()
          .map(question.supported)
          .map(filter -> qualified(filter, cluster, world))
          .distinct()
          .forEach(filter ->
              new Inquiry(view, filter, client)
                  .verify(question.name, question.asker, clusters.tally()));
    }
  }

  /** At an organisation without rows in a network, its bare name means the other's network. */
  private static Filter qualified(Filter filter, String cluster, World world) {
    boolean meansOther =
        World.ORGANISATIONS.contains(cluster)
            && Draw.NETWORK.equals(filter.network())
            && world.of(cluster).stations().stream()
                .allMatch(one -> !one.network().equals(Draw.NETWORK) || one.rows().isEmpty());
    return meansOther ? filter.in(Draw.NETWORK + "@" + World.other(cluster)) : filter;
  }

  /**
   * Everything, the step's station and span, and a box in that span. The partner names the owner's
   * network, whether that is shared or not. In an outage, the survivor names both its own and the
   * other's.
   */
  private static List<Filter> filters(Step step, String cluster, World world) {
    Filter station = Filter.station(step.id(), step.span());
    Filter box = Filter.box(step.span());
    String foreign = Draw.NETWORK + "@" + World.other(cluster);
    if (world.down() != null && World.ORGANISATIONS.contains(cluster)) {
      return List.of(
          Filter.ALL,
          Filter.ALL.in(Draw.NETWORK),
          station,
          box.in(Draw.NETWORK),
          Filter.ALL.in(foreign),
          station.in(foreign));
    }
    return cluster.equals(World.PARTNER)
        ? List.of(Filter.ALL, station.in(foreign), box.in(foreign))
        : List.of(Filter.ALL, station, box);
  }
}
