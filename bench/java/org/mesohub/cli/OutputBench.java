package org.mesohub.cli;

import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.api.config.HostPort;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;

/**
 * The same rows in each format over HTTP, as batches by the typed API, and as a Parquet file that
 * DuckDB writes, all in turns.
 */
final class OutputBench {
  private interface Work {
    /** Gives the bytes that came; 0 where nobody counts them. */
    long run() throws Exception;
  }

  private record Timed(Work work, double[] seconds, long[] bytes) {}

  /** Rounds that do not count: compilers are at work in them. */
  private static final int WARMUP = 8;

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private OutputBench() {}

  public static void main(String[] args) throws Exception {
    Path out = Path.of(System.getProperty("bench.out"));
    int rounds = Integer.getInteger("bench.rounds");
    var node =
        new MesohubStore(
            Path.of(System.getProperty("bench.jar")),
            out.resolve("node"),
            out.resolve("node.log"),
            List.of("-Xmx1g"));
    long rows = 0;
    try (Stream<Path> files = Files.list(out.resolve("files"))) {
      for (Path file : files.sorted().toList()) {
        rows += node.put(file);
      }
    }
    node.compact();
    Path csv = out.resolve("rows.csv");
    node.export(csv);
    SqlStore duck = SqlStore.duck(out.resolve("duck.db"));
    duck.run("CREATE TABLE rows AS SELECT * FROM read_csv('" + csv + "')");
    if (duck.number("SELECT count(*) FROM rows") != rows) {
      throw new IllegalStateException("DuckDB has other rows");
    }
    NodeClient client = node.another();
    Map<String, Timed> all = new LinkedHashMap<>();
    all.put("typed API, batches", timed(rounds, () -> drain(client)));
    for (String format :
        List.of(
            "csv",
            "tsv",
            "json",
            "jsonlCSV1",
            "jsonlKVP",
            "geoJson",
            "nccsv",
            "arrow",
            "parquet",
            "nc",
            "ncCF")) {
      String table = "/erddap/tabledap/observations." + format;
      all.put("HTTP, " + format, timed(rounds, () -> fetch(client.node(), table)));
    }
    String series =
        "/v2/stations/timeseries?bbox=-180,-90,180,90&start=197001010000&end=209901010000";
    all.put("HTTP, Mesonet API", timed(rounds, () -> fetch(client.node(), series)));
    Path parquet = out.resolve("rows.parquet");
    all.put(
        "DuckDB, its own table to a Parquet file",
        timed(
            rounds,
            () -> {
              duck.run("COPY rows TO '" + parquet + "' (FORMAT parquet)");
              return Files.size(parquet);
            }));
    for (int round = -WARMUP; round < rounds; round++) {
      for (Timed one : all.values()) {
        long begun = System.nanoTime();
        one.bytes[0] = one.work.run();
        if (round >= 0) {
          one.seconds[round] = (System.nanoTime() - begun) / 1e9;
        }
      }
    }
    System.out.printf(Locale.ROOT, "%,d rows%n%n", rows);
    System.out.println("| what | ms | rows/s | MB/s | MB |\n|---|---|---|---|---|");
    for (Map.Entry<String, Timed> entry : all.entrySet()) {
      double[] seconds = entry.getValue().seconds;
      Arrays.sort(seconds);
      double median = seconds[rounds / 2];
      double megabytes = entry.getValue().bytes[0] / 1e6;
      System.out.printf(
          Locale.ROOT,
          "| %s | %.0f | %,.0f | %s |%n",
          entry.getKey(),
          1_000 * median,
          rows / median,
          megabytes == 0 ? " | " : "%.1f | %.1f".formatted(megabytes / median, megabytes));
    }
    client.close();
    node.close();
    System.exit(0);
  }

  private static Timed timed(int rounds, Work work) {
    return new Timed(work, new double[rounds], new long[1]);
  }

  private static long drain(NodeClient client) {
    QueryRequest everything = QueryRequest.getDefaultInstance();
    try (var answer = QueryResultReader.open(client, ObservationServiceGrpcClient.Query, everything)) {
      while (answer.next() != null) {
        // read into arrays, as any program would
      }
    }
    return 0;
  }

  private static long fetch(HostPort node, String path) throws Exception {
    URI table = URI.create("http://" + node + path);
    HttpResponse<InputStream> answer =
        HTTP.send(HttpRequest.newBuilder(table).build(), HttpResponse.BodyHandlers.ofInputStream());
    try (InputStream body = answer.body()) {
      long bytes = body.transferTo(OutputStream.nullOutputStream());
      if (answer.statusCode() != 200) {
        throw new IllegalStateException(answer.statusCode() + " " + table);
      }
      return bytes;
    }
  }
}
