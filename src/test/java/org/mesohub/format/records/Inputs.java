package org.mesohub.format.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;

/** Reads test inputs, whole and byte by byte. */
public final class Inputs {
  private Inputs() {}

  public static Collected read(String text) {
    return read(text, SourceHints.NONE);
  }

  public static Collected read(String text, SourceHints hints) {
    byte[] b = text.getBytes(StandardCharsets.UTF_8);
    ReaderOptions options = ReaderOptions.DEFAULTS.withHints(hints);
    Collected whole = Collected.of(options, reader -> reader.feed(b, 0, b.length));
    Collected pieces =
        Collected.of(
            options, reader -> IntStream.range(0, b.length).forEach(i -> reader.feed(b, i, 1)));
    assertThat(pieces.rows()).isEqualTo(whole.rows());
    assertThat(faults(pieces)).isEqualTo(faults(whole));
    return whole;
  }

  /** The rows of an input that has no fault. */
  public static List<String> rows(String text) {
    return rows(text, SourceHints.NONE);
  }

  public static List<String> rows(String text, SourceHints hints) {
    Collected read = read(text, hints);
    assertThat(faults(read)).isEmpty();
    return read.rows();
  }

  /** Rejected rows, then rejected cells, with their lines. */
  public static List<String> faults(Collected read) {
    return Stream.concat(
            read.rejects.stream().map(r -> "row " + r.line() + ": " + r.reason()),
            read.rejectedCells.stream().map(r -> "cell " + r.line() + ": " + r.reason()))
        .toList();
  }

  public static void refused(String text, String... parts) {
    refused(text, SourceHints.NONE, parts);
  }

  public static void refused(String text, SourceHints hints, String... parts) {
    assertThatThrownBy(() -> read(text, hints), "%s", text)
        .isInstanceOf(FormatException.class)
        .hasMessageContainingAll(parts);
  }

  public static SourceHints station(String id) {
    return SourceHints.NONE.withSettings(ReadSettings.NONE.withStation(id));
  }
}
