package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.Collected;
import org.mesohub.node.NodeFixture;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Trace;
import org.mesohub.proto.v1.PutResponse;

/** A trace stays a trace in every unit and format, and when the output is put again. */
class TraceIT {
  private static final String ROWS =
      """
      network,station,time,SLAT,SLON,P24I,lwe_thickness_of_precipitation_amount[mm]/3600s,\
      lwe_thickness_of_precipitation_amount[[in_i]]/21600s!float32,surface_snow_thickness[cm],\
      thickness_of_snowfall_amount[[in_i]]/86400s,thickness_of_ice_accretion[[in_i]]/3600s
      1,A,2021-06-01T01:00Z,40,-111,0.0001,0.0001,0.0001,0.0001,0.0001,0.0001
      1,A,2021-06-01T02:00Z,40,-111,0.01,0.1,0.5,1,0.1,0.01
      """;

  /** The variable and interval of each trace, sorted. */
  private static final List<String> TRACES =
      List.of(
          "lwe_thickness_of_precipitation_amount/21600",
          "lwe_thickness_of_precipitation_amount/3600",
          "lwe_thickness_of_precipitation_amount/86400",
          "surface_snow_thickness/0",
          "thickness_of_ice_accretion/3600",
          "thickness_of_snowfall_amount/86400");

  @TempDir static Path folder;
  private static NodeFixture node;
  private static NodeClient client;

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder.resolve("data"));
    client = new NodeClient(node.port());
    node.put(ROWS.getBytes(UTF_8));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  static Stream<String> outputs() {
    Stream<String> tables =
        Stream.of("csv csvp tsv tsvp json nccsv geoJson nc ncCF parquet xlsx".split(" "))
            .map(type -> "/erddap/tabledap/network_1." + type + "?&.units=");
    Stream<String> commands =
        Stream.of("get -f csv", "get -f json", "get -f ndjson", "export --format parquet")
            .map(command -> command + " --network 1 --units ");
    return Stream.concat(tables, commands)
        .flatMap(output -> Stream.of(output + "metric", output + "english"));
  }

  @ParameterizedTest
  @MethodSource("outputs")
  void everyTraceIsReadBackAndCorrectsNothing(String request) throws IOException {
    byte[] output = output(request);

    PutResponse again = node.put(output);

    assertThat(traces(output, 0)).isEqualTo(TRACES);
    assertThat(traces(output, 1)).isEmpty();
    assertThat(again.getUnchanged()).isEqualTo(2);
  }

  @Test
  void theMesonetApiAndMesoWestKeepTheTracesOfTheirVariables() throws IOException {
    String series =
        "/v2/stations/timeseries?stid=A&start=202106010000&end=202106020000&vars=snow_depth,"
            + "precip_accum_one_hour,precip_accum_six_hour,precip_accum_24_hour";
    for (String options :
        List.of("", "&units=english", "&output=csv", "&output=csv&units=english")) {
      assertThat(traces(output(series + options), 0)).as(options).isEqualTo(TRACES.subList(0, 4));
    }
    assertThat(traces(output("get -f mesowest --network 1 --units metric"), 0))
        .containsExactly(TRACES.get(2));
  }

  @Test
  void aTraceThatWasConvertedAsAnAmountIsATrace() {
    putHour("2", "mm", "0.00254");

    assertThat(client.table("2", "lwe_thickness_of_precipitation_amount_1h&.units=english"))
        .containsExactly("0.0001");
  }

  @Test
  void aTraceCorrectsAZeroInAnotherUnit() {
    putHour("3", "mm", "0.0");

    assertThat(putHour("3", "[in_i]", "0.0001").getCorrected()).isOne();
  }

  @Test
  void aConditionInAnotherUnitSeesTheCode() {
    putHour("4", "[in_i]", "0.0001");
    String get = "get -f ndjson --network 4 --where lwe_thickness_of_precipitation_amount";

    assertThat(client.mesohub((get + "=0.0001mm").split(" "))).hasLineCount(1);
    assertThat(client.mesohub((get + ">0.001mm").split(" "))).isEmpty();
  }

  private static PutResponse putHour(String network, String unit, String amount) {
    return node.put(
        """
        network,station,time,lwe_thickness_of_precipitation_amount[%s]/3600s
        %s,B,2021-06-01T01:00Z,%s
        """
            .formatted(unit, network, amount)
            .getBytes(UTF_8));
  }

  /** The cells of a row that a put would store with the code of a trace. */
  private static List<String> traces(byte[] output, int row) {
    ObservationBatch batch = Collected.of(output).batches.get(0);
    var found = new ArrayList<String>();
    for (ColumnVector cells : batch.columns()) {
      Column column = cells.column();
      if (Trace.of(column) != null
          && cells.isPresent(row)
          && Double.parseDouble(Collected.cell(cells, row)) == 0.0001) {
        found.add(column.variable() + "/" + column.intervalSeconds());
      }
    }
    return found.stream().sorted().toList();
  }

  private static byte[] output(String request) throws IOException {
    if (request.startsWith("get")) {
      return client.mesohub(request.split(" ")).getBytes(UTF_8);
    }
    if (request.startsWith("export")) {
      Path out = Files.createTempDirectory(folder, "export");
      client.mesohub(
          Stream.concat(Stream.of(request.split(" ")), Stream.of(out.toString()))
              .toArray(String[]::new));
      return Files.readAllBytes(out.resolve("month=2021-06/data.parquet"));
    }
    try (InputStream in =
        URI.create("http://127.0.0.1:" + node.port() + request).toURL().openStream()) {
      return in.readAllBytes();
    }
  }
}
