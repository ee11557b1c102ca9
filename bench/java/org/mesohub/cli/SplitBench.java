package org.mesohub.cli;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.api.config.HostPort;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * The same default queries at clusters that reach the same rows in different ways, in turns.
 * Arguments are TITLE=PORT; times are also given as multiples of the first.
 */
final class SplitBench {
  private record Load(String name, int calls, Function<NodeClient, QueryResultReader> open) {}

  private SplitBench() {}

  public static void main(String[] args) {
    var nodes = new ArrayList<NodeClient>();
    var heading = new StringBuilder("| median, ms |");
    for (String arg : args) {
      String[] parts = arg.split("=", 2);
      heading.append(' ').append(parts[0]).append(" |");
      var address = new HostPort("127.0.0.1", Integer.parseInt(parts[1]));
      nodes.add(new NodeClient(address, null, Duration.ofMinutes(1)));
    }
    List<Load> loads = loads(nodes.get(0));
    int rounds = Integer.getInteger("bench.rounds");
    loads.forEach(load -> measure(load, nodes, rounds)); // warm-up
    System.out.println(heading + "\n" + "|---".repeat(args.length + 1) + "|");
    loads.forEach(load -> System.out.println(measure(load, nodes, rounds)));
    System.exit(0);
  }

  private static List<Load> loads(NodeClient node) {
    Load all = query("all rows", 2, Selection.newBuilder());
    String station;
    try (QueryResultReader answer = all.open.apply(node)) {
      station = answer.next().rows().stationAt(0).station();
    }
    var warm = Condition.newBuilder().setVariable("TMPF").setOp(Condition.Op.GT).addValues("75");
    LatestRequest latest = LatestRequest.getDefaultInstance();
    return List.of(
        all,
        query("TMPF > 75", 2, Selection.newBuilder().addWhere(warm)),
        new Load(
            "latest", 2, at -> QueryResultReader.open(at, ObservationServiceGrpcClient.Latest, latest)),
        query("one station", 500, Selection.newBuilder().addStations(station)),
        query("nothing found", 500, Selection.newBuilder().addNetworks("none")));
  }

  private static Load query(String name, int calls, Selection.Builder selection) {
    QueryRequest query = QueryRequest.newBuilder().setSelection(selection).build();
    return new Load(
        name, calls, at -> QueryResultReader.open(at, ObservationServiceGrpcClient.Query, query));
  }

  private static String measure(Load load, List<NodeClient> nodes, int rounds) {
    long expected = rows(load, nodes.get(0));
    var millis = new double[nodes.size()][rounds * load.calls];
    for (int call = 0; call < rounds * load.calls; call++) {
      for (int node = 0; node < nodes.size(); node++) {
        long began = System.nanoTime();
        long rows = rows(load, nodes.get(node));
        millis[node][call] = (System.nanoTime() - began) / 1e6;
        if (rows != expected) {
          throw new IllegalStateException(
              "%s: %d rows at cluster %d, expected %d".formatted(load.name, rows, node, expected));
        }
      }
    }
    var line = new StringBuilder(String.format(Locale.ROOT, "| %s (%,d) |", load.name, expected));
    for (double[] times : millis) {
      double ratio = median(times) / median(millis[0]);
      line.append(String.format(Locale.ROOT, " %.2f (%.1f x) |", median(times), ratio));
    }
    return line.toString();
  }

  private static long rows(Load load, NodeClient node) {
    long rows = 0;
    try (QueryResultReader answer = load.open.apply(node)) {
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        rows += batch.rows().rows();
      }
    }
    return rows;
  }

  private static double median(double[] values) {
    return Arrays.stream(values).sorted().toArray()[values.length / 2];
  }
}
