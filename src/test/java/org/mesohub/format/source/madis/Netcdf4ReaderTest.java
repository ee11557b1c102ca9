package org.mesohub.format.source.madis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.format.BadInputTest;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RealFiles;

public class Netcdf4ReaderTest {
  /** The observations of {@link NetcdfReaderTest#file} and more, written by madis4.py. */
  public static byte[] file() {
    try (var in = Netcdf4ReaderTest.class.getResourceAsStream("madis4.nc.gz")) {
      return RealFiles.unzip(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void records_are_what_they_are_in_classic_files_and_nothing_where_nothing_was_written() {
    Collected all = Collected.of(BadInputTest.gzip(file()));

    assertThat(all.rows())
        .containsExactly(
            "RAWS/A1 2005-06-21T08:00:00Z air_temperature[K]=293.15 air_temperature_qc[]!text=V"
                + " surface_air_pressure[Pa]=85000 precipitation_type[]=5",
            "MesoWest/A1 2005-06-21T08:01:00.500000Z surface_air_pressure[Pa]=85000"
                + " precipitation_type[]#1=2",
            "RAWS/D4 2005-06-21T08:00:00Z air_temperature[K]=missing precipitation_type[]=0"
                + " precipitation_type[]#1=0",
            "RAWS/E5 2005-06-21T08:00:00Z air_temperature[K]=missing precipitation_type[]=0"
                + " precipitation_type[]#1=0",
            "default/F6 2005-06-21T08:00:00Z air_temperature[K]=255.37222"
                + " air_temperature_qc[]!text=Q precipitation_type[]=0 precipitation_type[]#1=0"
                + " RELH=50");
    assertThat(all.reasons())
        .isEqualTo(Collected.of(NetcdfReaderTest.file(1).bytes()).reasons())
        .hasSize(2);
  }

  @Test
  void nothing_stays_in_the_folder_for_temporary_files(@TempDir Path folder) {
    byte[] whole = file();
    ReaderOptions options = ReaderOptions.DEFAULTS.withTemporary(folder);
    FormatReader left = FormatReaders.detect(options, new Collected());
    assertThatThrownBy(() -> left.read(Arrays.copyOf(whole, 1_000)))
        .isInstanceOf(FormatException.class);
    assertThat(folder).isEmptyDirectory();
    assertThat(Collected.of(options, reader -> reader.feed(whole, 0, whole.length)).rows())
        .hasSize(5);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void a_file_with_more_records_than_a_put_may_have_is_refused() {
    byte[] whole = file();
    var options = new ReaderOptions(10, "default", 200);
    assertThatThrownBy(() -> Collected.of(options, reader -> reader.feed(whole, 0, whole.length)))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining("7 records, more than 200 bytes");
  }

  @Test
  void damaged_and_truncated_files_are_format_exceptions() {
    byte[] whole = file();
    for (int length : new int[] {9, 100, whole.length / 2, whole.length - 3_000}) {
      assertThatThrownBy(() -> Collected.of(Arrays.copyOf(whole, length)))
          .as("%d bytes", length)
          .isInstanceOf(FormatException.class)
          .hasMessageContaining("truncated");
    }
    for (long seed = 1; seed <= 300; seed++) {
      var random = new Random(seed);
      byte[] damaged = whole.clone();
      for (int i = random.nextInt(4); i >= 0; i--) {
        damaged[8 + random.nextInt(whole.length - 8)] = (byte) random.nextInt(256);
      }
      try {
        Collected.of(damaged);
      } catch (FormatException e) {
        assertThat(e.getMessage()).as("seed %d", seed).isNotBlank();
      } catch (RuntimeException | Error e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }
}
