package org.mesohub.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** A context of any length only removes rows, and all of them if it is the whole input. */
class ContextFuzz {
  static Stream<byte[]> seeds() {
    return Stream.of(
            "network,station,time,air_temperature[Cel]\nfarm,A,2024-01-15T12:00:00Z,1.5\n"
                + "farm,A,never,2\nfarm,A,2024-01-15T12:00:00Z,2.5\n",
            "METAR KAA1 151153Z 36010KT 10SM CLR 10/05 A3001\n RMK SLP123=\n"
                + "METAR KAA1 151153Z COR 36010KT 10SM CLR 12/05 A3001\n")
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("seeds")
  @FuzzTest
  void a_context_only_removes_rows(byte[] input) {
    List<String> all;
    try {
      all = rows(input, 0);
    } catch (FormatException e) {
      return;
    }
    assertThat(rows(input, input.length)).isEmpty();
    assertThat(all).containsAll(rows(input, Math.floorMod(Arrays.hashCode(input), input.length)));
  }

  private static List<String> rows(byte[] input, int contextBytes) {
    var options =
        new ReaderOptions(64, "default", 1 << 20)
            .withHints(
                SourceHints.NONE
                    .withName("20240115.txt")
                    .withSettings(ReadSettings.NONE.withContextBytes(contextBytes)));
    return Collected.of(options, reader -> reader.feed(input, 0, input.length)).rows();
  }
}
