package org.mesohub.input.feed.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LinesTest {
  private static Lines of(String text, boolean complete) {
    return new Lines(text.getBytes(StandardCharsets.UTF_8), Lines.Encoding.BYTES, complete);
  }

  private static List<String> texts(Lines lines) {
    return IntStream.range(0, lines.count()).mapToObj(lines::text).toList();
  }

  private static HeaderLines.Cut cut(String text) {
    Lines lines = of(text, false);
    HeaderLines heading = HeaderLines.of(lines);
    return heading.cut(lines, heading.firstRow());
  }

  @Test
  void linesEndInLfCrlfOrCr() {
    assertThat(texts(of("a\nb\r\nc\rd", false))).containsExactly("a", "b", "c");
  }

  @Test
  void aQuotedCellIsNotCut() {
    String line = "a,\"x\"\"\ny\",b\n";
    for (int end = 0; end < line.length(); end++) {
      assertThat(of(line.substring(0, end), false).count()).as("at %d", end).isZero();
    }
    assertThat(texts(of(line, false))).containsExactly(line.strip());
  }

  @Test
  void strayQuotesDoNotHoldLinesBack() {
    assertThat(of("a,5\" of snow\nb\n", false).count()).isEqualTo(2);
    assertThat(of("\"2024-05-01 12:0\n\"2024-05-01 13:00\",5\n", false).count()).isEqualTo(2);
    assertThat(of("a,\"open\nb\n", true).count()).isEqualTo(2);
    assertThat(of("a,\"open\n" + "b\n".repeat(Lines.QUOTED_MAX), false).count())
        .isEqualTo(Lines.QUOTED_MAX + 1);
  }

  @Test
  void utf16IsCutBetweenCodeUnits() {
    byte[] bytes = "\uFEFF\u010A\u0A05\nrest".getBytes(StandardCharsets.UTF_16LE);
    var lines = new Lines(bytes, Lines.Encoding.of(bytes), false);
    assertThat(texts(lines)).containsExactly("\u010A\u0A05");
    assertThat(lines.start(1)).isEqualTo(8);
  }

  @Test
  void reorderedRenamedAndWiderHeadingsAreFound() {
    String table = "time,temp,rh\n2024-05-01 12:00,18.5,55\n";
    for (String next :
        List.of(
            "rh,time,temp\n55,2024-05-01 13:00,18.5\n",
            "Zeit;Wind\n01.05.2024 13:00;3,5\n",
            "time,temp,rh,wind,\n2024-05-01 13:00,18.5,55\n")) {
      assertThat(cut(table + next)).as(next).isEqualTo(new HeaderLines.Cut(2, true));
    }
    assertThat(cut("#YY MM DD WSPD\n#yr mo dy m/s\n2024 05 01 5.3\n#YY MM DD GST\n2024 05 02 7\n"))
        .isEqualTo(new HeaderLines.Cut(3, true));
  }

  @Test
  void strayLinesAreNoHeading() {
    String row = "2024-05-01 12:00,18.5,55\n";
    for (String stray : List.of("# restarted", "ERROR, sensor timeout", ",,", "NAN,NAN,NAN", "")) {
      assertThat(cut("time,temp,rh\n" + row + stray + "\n" + row))
          .as(stray)
          .isEqualTo(new HeaderLines.Cut(4, false));
    }
    String report = "KAA1 151153Z 36010KT 10SM\n  RMK AO2 SLP123 T01000050=\n";
    assertThat(cut("123\nSAUS70 KWBC 151200\nMETAR\n" + report.repeat(3)))
        .isEqualTo(new HeaderLines.Cut(9, false));
  }

  @Test
  void aHeadingWaitsForItsFirstRow() {
    assertThat(cut("time,temp\n2024-05-01 12:00,18.5\ntime,rh\n"))
        .isEqualTo(new HeaderLines.Cut(2, false));
  }
}
