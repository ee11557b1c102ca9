package org.mesohub.format.table.layout.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.SharedData;
import org.mesohub.format.Answers;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;
import org.mesohub.format.TextInput;

/** A printed mapping reads real files as detection does; {@link TextInput} checks invented ones. */
class PrintedMappingTest {
  private static final int TEXT_BYTES_MAX = 6 << 10;

  /** Of the formats that cannot be cut short. */
  private static final int FILE_BYTES_MAX = 32 << 10;

  private static final SourceHints IN_ZONE = TextInput.HINTS.withZone(ZoneId.of("Europe/Berlin"));
  private static final List<SourceHints> OPTIONS =
      List.of(TextInput.HINTS, IN_ZONE, withStation(TextInput.HINTS), withStation(IN_ZONE));

  private static SourceHints withStation(SourceHints hints) {
    return hints.withSettings(hints.settings().withStation("S"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"../cases/tables", "field"})
  void the_mapping_alone_gives_the_detected_rows(String folder) throws IOException {
    int compared = 0;
    try (Stream<Path> all = Files.walk(SharedData.file(folder))) {
      for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
        if (!file.toString().matches(".*(about.json|gz|md|map)") && compare(file)) {
          compared++;
        }
      }
    }
    assertThat(compared).isPositive();
  }

  /** Returns whether a mapping was detected. */
  private static boolean compare(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    if (!file.toString().matches(".*(json|xlsx?|ods|parquet|zip)")) {
      bytes = Arrays.copyOf(bytes, Math.min(bytes.length, TEXT_BYTES_MAX));
    }
    if (bytes.length > FILE_BYTES_MAX) {
      return false;
    }
    for (SourceHints hints : OPTIONS) {
      Collected detected;
      try {
        detected = read(bytes, hints, Answers.Mode.ACCEPT);
      } catch (FormatException needsOption) {
        continue;
      }
      if (detected.mapping().isEmpty()) {
        return false;
      }
      Collected mapped =
          read(bytes, TextInput.HINTS.withMapping(detected.mapping()), Answers.Mode.DEFAULT);
      assertThat(mapped.rows()).as("%s", file).isEqualTo(detected.rows());
      assertThat(mapped.reasons()).as("%s", file).isEqualTo(detected.reasons());
      return true;
    }
    return false;
  }

  private static Collected read(byte[] bytes, SourceHints hints, Answers.Mode mode) {
    return Collected.of(
        ReaderOptions.DEFAULTS.withHints(hints).withAnswers(Answers.NONE.withMode(mode)),
        reader -> reader.feed(bytes, 0, bytes.length));
  }
}
