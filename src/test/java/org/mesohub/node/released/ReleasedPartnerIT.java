package org.mesohub.node.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The jar of release 0.5.0 as a partner of this build. Each owns a network, which the other reads,
 * copies and returns. Each is the inviter once.
 */
@Tag("long")
@Tag("thorough")
class ReleasedPartnerIT {
  private static final String HEADER = "network,station,time,air_temperature[Cel]";
  private static final Instant START = Instant.parse("2024-01-01T00:00:00Z");
  private static final List<String> STATIONS = List.of("A", "B");
  private static final int DAYS = 3;
  private static final String[] PRIVATE = {"indoor_temperature", "21.37", "Dogbite"};

  @TempDir Path folder;

  /** An owner, whose only network has its name. */
  private record Link(Site owner, Site reader) {
    String network() {
      return owner.name + "@" + owner.name;
    }
  }

  @Test
  void partners_read_copy_and_reclaim_every_row_in_both_directions() throws Exception {
    try (var old = new Site("old", "0.5.0", folder);
        var fresh = new Site("fresh", Site.THIS_BUILD, folder)) {
      var links = List.of(new Link(old, fresh), new Link(fresh, old));
      for (Link link : links) {
        link.owner.start("");
        put(link.owner, 0, DAYS - 1);
      }
      fresh.put("network,station,time,indoor_temperature[Cel]\nfresh,A," + START + ",21.37\n");
      fresh.run("station note fresh/A Dogbite");
      assertThat(everything(fresh, "fresh")).contains(PRIVATE);

      join(old, fresh, "--share fresh --allow copy,private", "--share old --allow copy");
      for (Link link : links) {
        awaitRows(link.reader, link.network(), "auto", link.owner, DAYS - 1);
        put(link.owner, DAYS - 1, DAYS);
        link.owner.run(
            "flag %s/A -v air_temperature --from 2024-01-02 --to 2024-01-03 --as bad --reason ice"
                .formatted(link.owner.name));
        assertWhole(link.reader, link.network(), "auto", link.owner);
      }
      assertThat(everything(old, "fresh@fresh")).doesNotContain(PRIVATE);

      for (Link link : links) {
        link.reader.run("peer copy %1$s %1$s".formatted(link.owner.name));
        assertWhole(link.reader, link.network(), "local", link.owner);
      }
      assertThat(everything(old, "fresh@fresh") + old.run("get --history -f csv -n fresh@fresh"))
          .doesNotContain(PRIVATE);
      assertReplacedValuesAreLeftOut(fresh, old);
      assertShiftsArrive(fresh, old);

      // Each owner loses everything in turn, and its partner invites it again.
      for (Link link : links) {
        Site owner = link.owner;
        Site keeper = link.reader;
        assertWhole(keeper, link.network(), "local", owner);
        owner.start("");
        join(owner, keeper, "--replace --share " + keeper.name + " --allow copy", "");
        eventually("the reclaim", () -> owner.run("peer reclaim " + keeper.name));
        assertWhole(owner, owner.name, "local", owner);
        owner.run("peer share %s %s --allow copy".formatted(keeper.name, owner.name));
        owner.run("peer copy %1$s %1$s".formatted(keeper.name));
        assertWhole(owner, keeper.name + "@" + keeper.name, "local", keeper);
      }
    }
  }

  /** A copy of 0.5.0 cannot apply a drift or an estimate, and must not use the stored values. */
  private static void assertReplacedValuesAreLeftOut(Site owner, Site old)
      throws InterruptedException {
    String rule = " fresh/B -v air_temperature --reason test ";
    owner.run("estimate" + rule + "--at 2024-01-01T05:00Z --value 30Cel");
    owner.run(
        "adjust" + rule + "--from 2024-01-03 --to 2024-01-04 --offset 1Cel --offset-end 2Cel");
    String counts =
        "stats -f csv -s fresh@fresh/B -v air_temperature --stat count --zone UTC --scope local";
    eventually(
        counts,
        () -> assertThat(columns(old.run(counts), "count")).containsExactly("23.0", "24.0"));
    for (String kind : List.of("estimate", "adjust")) {
      owner.run(kind + " --withdraw " + columns(owner.run(kind + " --list -f csv"), "id").get(0));
    }
  }

  /** To a copy of 0.5.0, a shift is a deletion and a put, and an approval is a note. */
  private static void assertShiftsArrive(Site owner, Site old) throws InterruptedException {
    String rows = "get -f csv --raw -v air_temperature --scope local -s ";
    List<String> before = columns(owner.run(rows + "fresh/B"), "time");
    owner.run("shift fresh/B --to 2024-01-01T12:00Z --by -1h");
    owner.run("approve fresh/B --to 2024-01-02");
    assertThat(columns(owner.run(rows + "fresh/B"), "time")).isNotEqualTo(before);
    Supplier<?> same =
        () ->
            assertThat(old.run(rows + "fresh@fresh/B").replace("fresh@fresh,", "fresh,"))
                .isEqualTo(owner.run(rows + "fresh/B"));
    eventually("the shift", same);
    for (String kind : List.of("approve", "shift")) {
      owner.run(kind + " --withdraw " + columns(owner.run(kind + " --list -f csv"), "id").get(0));
    }
    assertThat(columns(owner.run(rows + "fresh/B"), "time")).isEqualTo(before);
    eventually("its withdrawal", same);
  }

  private static void join(Site invited, Site inviter, String invitation, String options) {
    String token = inviter.run("peer invite " + invited.name + " " + invitation).strip();
    invited.run("peer join " + token + " " + options);
  }

  /** Differs by owner, station and hour. */
  private static int value(Site owner, String station, int hour) {
    return owner.name.length() + 2 * STATIONS.indexOf(station) + hour % 24 + hour / 24;
  }

  /** The hourly rows of some days, without their network. */
  private static List<String> rows(Site owner, int fromDay, int toDay) {
    return STATIONS.stream()
        .flatMap(station ->
            IntStream.range(24 * fromDay, 24 * toDay)
                .mapToObj(hour ->
                    "%s,%s,%d"
                        .formatted(
                            station,
                            START.plusSeconds(3_600L * hour),
                            value(owner, station, hour))))
        .toList();
  }

  private static void put(Site owner, int fromDay, int toDay) throws IOException {
    owner.put(
        rows(owner, fromDay, toDay).stream()
            .map(row -> owner.name + "," + row + "\n")
            .collect(Collectors.joining("", HEADER + "\n", "")));
  }

  private static void awaitRows(Site at, String network, String scope, Site owner, int days)
      throws InterruptedException {
    String command =
        "get -f csv --qc keep -v air_temperature -n %s --scope %s".formatted(network, scope);
    eventually(
        command + " at " + at.name,
        () ->
            assertThat(columns(at.run(command), "station", "time", "air_temperature"))
                .containsExactlyInAnyOrderElementsOf(rows(owner, 0, days)));
  }

  /** All rows are there, and the statistics have all but those of the flagged day. */
  private static void assertWhole(Site at, String network, String scope, Site owner)
      throws InterruptedException {
    awaitRows(at, network, scope, owner, DAYS);
    var expected = new ArrayList<String>();
    for (String station : STATIONS) {
      var values =
          IntStream.range(0, 24 * DAYS)
              .filter(hour -> !(station.equals("A") && hour / 24 == 1))
              .map(hour -> value(owner, station, hour))
              .summaryStatistics();
      expected.add(
          "%s,%d.0,%s,%d.0"
              .formatted(station, values.getCount(), values.getAverage(), values.getMax()));
    }
    String command =
        "stats -f csv -v air_temperature --stat count,mean,max --every all -n %s --scope %s"
            .formatted(network, scope);
    eventually(
        command + " at " + at.name,
        () ->
            assertThat(columns(at.run(command), "station", "count", "mean", "max"))
                .isEqualTo(expected));
  }

  /** The lines of a CSV file, reduced to the columns whose headings have some names. */
  private static List<String> columns(String csv, String... names) {
    List<String[]> lines = csv.lines().map(line -> line.split(",", -1)).toList();
    assertThat(lines).hasSizeGreaterThan(1);
    List<String> headings = Stream.of(lines.get(0)).map(one -> one.split("\\[", 2)[0]).toList();
    assertThat(headings).contains(names);
    return lines.stream()
        .skip(1)
        .map(cells ->
            Stream.of(names)
                .map(name -> cells[headings.indexOf(name)])
                .collect(Collectors.joining(",")))
        .toList();
  }

  /** What an administrator reads of a network. */
  private static String everything(Site at, String network) {
    return Stream.of("get -f csv --qc keep -n %s", "stations -f json -n %s", "station show %s/A")
        .map(command -> at.run(command.formatted(network)))
        .collect(Collectors.joining());
  }
}
