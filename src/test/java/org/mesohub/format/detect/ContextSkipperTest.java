package org.mesohub.format.detect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.Reject;
import org.mesohub.format.SourceHints;
import org.mesohub.format.StationRecord;

class ContextSkipperTest {
  private static final String HEADING = "network,station,time,air_temperature[Cel]\n";
  private static final Instant START = Instant.parse("2024-01-15T00:00:00Z");

  private static String row(String station, int minute, String value) {
    return "farm," + station + "," + START.plusSeconds(60L * minute) + "," + value + "\n";
  }

  private static Collected read(String context, String fresh) {
    return read(context, fresh, StandardCharsets.UTF_8, Integer.MAX_VALUE);
  }

  private static Collected read(String context, String fresh, Charset charset, int step) {
    return read((context + fresh).getBytes(charset), context.getBytes(charset).length, step);
  }

  private static Collected read(byte[] bytes, long contextBytes, int step) {
    SourceHints hints =
        SourceHints.NONE
            .withArrival(START.plusSeconds(86_400).toEpochMilli() * 1_000)
            .withSettings(ReadSettings.NONE.withContextBytes(contextBytes));
    return Collected.of(
        new ReaderOptions(7, "default").withHints(hints),
        reader -> {
          for (long at = 0; at < bytes.length; at += step) {
            reader.feed(bytes, (int) at, (int) Math.min(step, bytes.length - at));
          }
        });
  }

  @Test
  void anySplitYieldsWhatTheNewLinesYieldUnderTheHeading() {
    for (int seed = 0; seed < Seeds.count(70, 200); seed++) {
      var random = new Random(seed);
      var lines = new ArrayList<String>(List.of(row("A", 0, "1.5")));
      for (int i = random.nextInt(40); i >= 0; i--) {
        lines.add(
            random.nextInt(8) == 0
                ? "farm,A,never,1.5\n"
                : row("S" + random.nextInt(2), random.nextInt(5), random.nextInt(3) + ".5"));
      }
      lines.add(row("A", 9, "1.5"));
      int split = random.nextInt(lines.size());
      String end = List.of("\n", "\r\n", "\r").get(seed % 3);
      String context = (HEADING + String.join("", lines.subList(0, split))).replace("\n", end);
      String fresh = String.join("", lines.subList(split, lines.size()));
      Charset charset = seed % 2 == 0 ? StandardCharsets.UTF_8 : StandardCharsets.UTF_16;

      Collected got = read(context, fresh.replace("\n", end), charset, 1 + random.nextInt(99));

      Collected alone = Collected.of(HEADING + fresh);
      assertThat(got.rows()).as("seed %d", seed).isEqualTo(alone.rows());
      assertThat(got.rejects.stream().map(Reject::line))
          .as("seed %d", seed)
          .isEqualTo(alone.rejects.stream().map(reject -> reject.line() + split).toList());
    }
  }

  @Test
  void aContextAloneYieldsNothing() {
    Collected got = read(HEADING + row("A", 0, "1") + "farm,A,never,1\n", "");
    assertThat(got.batches).isEmpty();
    assertThat(got.rejects).isEmpty();
  }

  @Test
  void stationsOfTheContextAreNotCounted() {
    Collected got = read(HEADING + row("A", 0, "1"), row("B", 0, "2") + row("B", 1, "3"));
    assertThat(got.batches).singleElement().satisfies(b -> assertThat(b.stations()).hasSize(1));
  }

  @Test
  void aCorrectionOfAReportInTheContextIsKept() {
    Collected got =
        read(
            "METAR KAA1 151153Z 36010KT 10SM CLR 10/05 A3001\n"
                + "METAR KAA2 151153Z 36010KT 10SM CLR 11/05 A3001\n",
            "METAR KAA1 151153Z COR 36010KT 10SM CLR 12/05 A3001\n");
    assertThat(got.rows()).singleElement().asString().contains("KAA1", "12/05");
  }

  @Test
  void theRestOfAReportCompletesIt() {
    Collected got = read("METAR KAA1 151153Z 36010KT 10SM CLR 10/05 A3001\n", "  RMK SLP123=\n");
    assertThat(got.rows()).singleElement().asString().contains("1012.3");
  }

  @Test
  void stationListsHaveAContextToo() {
    Collected got =
        read(
            "network,station,latitude,longitude,elevation_m,first,last,rows,name,state,country,"
                + "source,variables\nfarm,A,40.5,-111.5,1300,,,,Roof,UT,US,,\n",
            "farm,A,40.5,-111.5,1300,,,,Tower,UT,US,,\n");
    assertThat(got.stations).extracting(StationRecord::name).containsExactly("Tower");
  }

  @Test
  void aContextMayEndWithinTheHeading() {
    assertThat(read("netw", HEADING.substring(4) + row("A", 0, "1")).rowCount()).isEqualTo(1);
  }

  @Test
  void aContextBeyondTheInputOrTheLimitFails() {
    byte[] bytes = HEADING.getBytes(StandardCharsets.UTF_8);
    assertThatThrownBy(() -> read(bytes, 1_000, 10))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining("has only 42 bytes");
    assertThatThrownBy(() -> read(bytes, ContextSkipper.CONTEXT_BYTES_MAX + 1, 10))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining("send fewer");
  }
}
