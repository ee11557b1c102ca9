package org.mesohub.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WideTablesIT {
  @Test
  void rowsThatAreWrittenInPiecesAreCompleteAndInOrder(@TempDir Path data) throws Exception {
    String headings = IntStream.range(0, 1_000).mapToObj(i -> ",x" + i + "[m]").collect(joining());
    String wide = "station,time" + headings + "\nW,2023-06-01T00:00Z" + ",1".repeat(1_000) + "\n";
    // The last day fits into one piece, and must not overtake the others.
    List<String> times =
        IntStream.range(0, 3 * 1_440 + 5)
            .mapToObj(i -> Instant.parse("2024-01-01T00:00:00Z").plusSeconds(60L * i).toString())
            .toList();
    String narrow = times.stream().map(time -> "A," + time + ",5\n").collect(joining());
    try (var node = new NodeFixture(data)) {
      node.put(wide.getBytes(UTF_8));
      node.put(("station,time,air_temperature[Cel]\n" + narrow).getBytes(UTF_8));

      for (String function : List.of("", "&orderBy(%22time%22)")) {
        List<String> lines =
            node.page("/erddap/tabledap/observations.csv?&station=%22A%22" + function)
                .lines()
                .toList();
        List<String> names = List.of(lines.get(0).split(",", -1));
        int time = names.indexOf("time");

        assertThat(names).hasSizeGreaterThan(1_000);
        assertThat(lines.stream().skip(2).map(line -> line.split(",", time + 2)[time]))
            .containsExactlyElementsOf(times);
      }
      String url = "/events?&station=%22A%22&.since=0";
      try (var events =
          new BufferedReader(new InputStreamReader(new HttpProbe(node.port()).open(url), UTF_8))) {
        assertThat(
                events
                    .lines()
                    .takeWhile(line -> !line.equals("event: commit"))
                    .filter(line -> line.startsWith("data: "))
                    .map(line -> line.substring(line.indexOf("2024-")).substring(0, 20)))
            .containsExactlyElementsOf(times);
      }
    }
  }
}
