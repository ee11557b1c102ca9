package org.mesohub.cli.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.ExitCode;

class GenerateCommandTest {
  @TempDir Path folder;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  /** Benchmarks and documented outputs depend on these bytes. */
  @ParameterizedTest
  @CsvSource({
    "--stations 30 --hours 2, 3a19359d24356c00",
    "--stations 12 --networks 2 --days 2 --daily --interval 60 --from 2015-01-01 --seed 7, 67717e433030fb3a",
    "--stations 50 --rows 250 --rows-per-file 100, 620faad85bf9af1a",
    "--mesonet --days 4 --to 2025-06-01T12:00, 1d1513aa0be212f8"
  })
  void the_same_options_give_the_same_files(String options, String checksum) throws Exception {
    assertThat(generate(options)).isZero();

    var digest = MessageDigest.getInstance("SHA-256");
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.sorted().toList()) {
        digest.update(file.getFileName().toString().getBytes(UTF_8));
        digest.update(Files.readAllBytes(file));
      }
    }
    assertThat(HexFormat.of().formatHex(digest.digest())).startsWith(checksum);
  }

  @Test
  void a_mesonet_has_the_requested_size_and_prints_the_faults_that_it_shows() {
    assertThat(generate("--mesonet --stations 7 --hours 2 --interval 30 --to 2025-06-01 --gzip"))
        .isZero();

    assertThat(folder.toFile().list()).containsOnly("stations.csv.gz", "weather-30min.csv.gz");
    assertThat(printed.toString(UTF_8))
        .startsWith("22 rows in 2 files")
        .containsPattern("demo/ROBL .* silent: no reports since 2025-05-30T00:30:00Z")
        .doesNotContain("spike", "battery");
  }

  @ParameterizedTest
  @CsvSource({
    "--to 2025-01-01, --to needs --mesonet",
    "--mesonet --from 2018-03-16, --from does not apply",
    "--mesonet --networks 2, --networks does not apply",
    "--mesonet --rows 9, --rows does not apply",
    "--mesonet --rows-per-file 9, --rows-per-file does not apply",
    "--mesonet --daily, --daily does not apply",
    "--mesonet --interval 7, divide a day",
    "--mesonet --interval -5, divide a day",
    "--mesonet --stations 0, --stations from 1",
    "--mesonet --to soon, --to 'soon'",
    "--mesonet --to 1970-06, before 1970"
  })
  void refuses_options_that_do_not_apply(String options, String message) {
    assertThat(generate(options)).isEqualTo(ExitCode.USAGE);
    assertThat(printed.toString(UTF_8)).contains(message);
    assertThat(folder).isEmptyDirectory();
  }

  private int generate(String options) {
    String[] args =
        Stream.concat(Stream.of("generate", "-o", folder.toString()), Stream.of(options.split(" ")))
            .toArray(String[]::new);
    var err = new PrintStream(printed, true, UTF_8);
    return Cli.run(
        args,
        new Console(InputStream.nullInputStream(), printed, err, false, false, false, Map.of()));
  }
}
