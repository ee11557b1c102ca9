package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.model.oracle.Variable.TEMPERATURE;

import java.time.Duration;
import java.util.List;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.model.oracle.Oracle;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.Station;
import org.mesohub.node.model.oracle.View;
import org.mesohub.node.model.oracle.World;
import org.mesohub.proto.v1.AlertRule;
import org.mesohub.proto.v1.AlertServiceGrpcClient;
import org.mesohub.proto.v1.ListAlertsRequest;

/** The alert rule of all nodes. It is evaluated in the background, so its state is awaited. */
final class FrostAlert {
  static final String CONDITION = "air_temperature < 0 Cel";

  /** The temperature at which the alert resolves at once. */
  private static final double THAW = 1;

  private static final int PATIENCE_S = 60;

  private FrostAlert() {}

  static void await(World world, Clusters clusters) throws Exception {
    ShareOperations.settle(world, clusters);
    for (String cluster : Questions.STORES.stream().filter(world::isUp).toList()) {
      // A rule without a scope does not cover the copy of a partner's network.
      Oracle source = world.of(cluster.equals(World.COPY) ? World.OWNER : cluster);
      NodeFixture.eventually(
          "the frost alert",
          PATIENCE_S,
          () -> {
            clusters.advanceClock(Duration.ofSeconds(1)); // ends the wait for further stations
            new Inquiry(
                    View.complete(source.stations()), Filter.ALL, clusters.client(cluster, true))
                .verify("alerts", FrostAlert::ask, clusters.tally());
            return cluster;
          });
    }
  }

  private static void ask(Inquiry inquiry) {
    inquiry.stations().forEach(station -> expect(inquiry.expected(), station));
    AlertRule rule =
        NodeFixture.await(
                inquiry
                    .client()
                    .node()
                    .call(
                        AlertServiceGrpcClient.List,
                        List.of(ListAlertsRequest.getDefaultInstance())))
            .get(0)
            .getRules(0);
    assertThat(rule.getState()).as(rule.getNote()).isNotEqualTo("unknown");
    rule.getStationsList()
        .forEach(one -> inquiry.actual().put(one.getNetwork() + "/" + one.getStation(), "firing"));
  }

  /** An old or marginal value leaves an alert as it is, which depends on when the rule last ran. */
  private static void expect(Facts expected, Station station) {
    Row last = station.lastGood(TEMPERATURE);
    if (last == null || station.listed().retired()) {
      return;
    }
    double current = last.slot() == Span.NOW - 1 ? last.good().get(TEMPERATURE) : Double.NaN;
    if (current < 0) {
      expected.put(station.id(), "firing");
    } else if (Double.isNaN(current) || current <= THAW) {
      expected.put(station.id(), "firing");
      expected.allowAbsence(station.id());
    }
  }
}
