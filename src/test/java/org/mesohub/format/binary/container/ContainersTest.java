package org.mesohub.format.binary.container;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mesohub.format.BadInputTest.gzip;
import static org.mesohub.format.binary.container.Archives.HEADING;
import static org.mesohub.format.binary.container.Archives.bzip2;
import static org.mesohub.format.binary.container.Archives.concat;
import static org.mesohub.format.binary.container.Archives.files;
import static org.mesohub.format.binary.container.Archives.table;
import static org.mesohub.format.binary.container.Archives.tar;
import static org.mesohub.format.binary.container.Archives.written;
import static org.mesohub.format.binary.container.Archives.xz;
import static org.mesohub.format.binary.container.Archives.zip;
import static org.mesohub.format.binary.container.Archives.zstd;

import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.format.BadInputTest;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.Reject;
import org.mesohub.format.SourceHints;
import org.mesohub.format.detect.DetectingReader;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.observation.ObservationBatch;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

@Tag("long")
class ContainersTest {
  private static final List<UnaryOperator<byte[]>> COMPRESSORS =
      List.of(BadInputTest::gzip, Archives::bzip2, Archives::xz, Archives::zstd);
  private static final Map<String, byte[]> TWO = files("a.csv", table("A"), "b.csv", table("B"));
  private static final String LIST =
      "# id,name,mesonet,lat,lon,elevation,agl,cit,state,country,active\n"
          + "A,Roof,farm,40.0,-88.22,264.4,-9999.0,null,null,null,true\n";
  private static final String METAR = "KSLC 151153Z 18005KT 10SM CLR 10/05 A3000\n";

  @TempDir Path folder;

  private static List<String> rows(String... stations) {
    return Stream.of(stations).flatMap(id -> Collected.of(table(id)).rows().stream()).toList();
  }

  private static void refused(byte[] input, String... parts) {
    assertThatThrownBy(() -> Collected.of(input))
        .isInstanceOf(FormatException.class)
        .hasMessageContainingAll(parts);
  }

  private static String format(byte[] input) {
    FormatReader reader = FormatReaders.detect(ReaderOptions.DEFAULTS, new Collected());
    return reader.read(input);
  }

  @Test
  void any_nesting_in_any_pieces_gives_the_rows_of_its_files() {
    for (long seed = 1; seed <= 60; seed++) {
      var random = new Random(seed);
      var stations = new ArrayList<String>();
      byte[] input = nested(random, 4, stations);
      int largest = 1 + random.nextInt(900);
      Collected all =
          Collected.of(
              ReaderOptions.DEFAULTS,
              reader -> {
                for (int at = 0, len; at < input.length; at += len) {
                  len = Math.min(input.length - at, 1 + random.nextInt(largest));
                  reader.feed(input, at, len);
                }
              });
      assertThat(all.rows()).as("seed %d", seed).isEqualTo(rows(stations.toArray(String[]::new)));
      assertThat(all.warnings).as("seed %d", seed).isEmpty();
    }
  }

  private static byte[] nested(Random random, int depth, List<String> stations) {
    if (depth == 0) {
      stations.add("S" + stations.size());
      return table(stations.get(stations.size() - 1));
    }
    int kind = random.nextInt(7);
    if (kind < COMPRESSORS.size()) {
      return COMPRESSORS.get(kind).apply(nested(random, depth - 1, stations));
    }
    var files = new LinkedHashMap<String, byte[]>();
    for (int i = random.nextInt(3); i >= 0; i--) {
      files.put("data/" + i, nested(random, random.nextInt(depth), stations));
    }
    return kind == 4 ? tar(files) : zip(files);
  }

  @Test
  void concatenated_streams_and_tar_archives_are_read_to_the_end() {
    byte[] second = "farm,B,2024-05-01T12:00:00Z,18.5\n".getBytes(UTF_8);
    for (UnaryOperator<byte[]> compress : COMPRESSORS) {
      byte[] first = compress.apply(table("A"));
      assertThat(Collected.of(concat(first, compress.apply(second))).rows())
          .isEqualTo(rows("A", "B"));
      refused(concat(first, second), "send the");
    }
    assertThat(Collected.of(concat(tar(TWO), tar(files("c", table("C"))))).rows())
        .isEqualTo(rows("A", "B", "C"));
    refused(concat(zip(TWO), zip(TWO)), "concatenated");
  }

  @Test
  void long_names_of_gnu_and_pax_reach_the_messages() {
    String path = "f\u00f6lder/".repeat(20) + "bad.csv";
    for (int mode :
        new int[] {TarArchiveOutputStream.LONGFILE_GNU, TarArchiveOutputStream.LONGFILE_POSIX}) {
      refused(
          tar(files("a", table("A"), path, "some text\n"), tar -> tar.setLongFileMode(mode)),
          path + ": ");
      refused(
          tar(files(path, table("A"), "short", "some text\n"), tar -> tar.setLongFileMode(mode)),
          "short: ");
    }
  }

  @Test
  void zip64_is_read_and_links_are_skipped() {
    byte[] zip64 =
        written(out -> {
          try (var zip = new ZipArchiveOutputStream(out)) {
            zip.setUseZip64(Zip64Mode.Always);
            zip.putArchiveEntry(new ZipArchiveEntry("a.csv"));
            zip.write(table("A"));
            zip.closeArchiveEntry();
            var link = new ZipArchiveEntry("latest.csv");
            link.setUnixMode(0120777);
            zip.putArchiveEntry(link);
            zip.write("a.csv".getBytes(UTF_8));
            zip.closeArchiveEntry();
          }
        });
    byte[] link =
        written(out -> {
          try (var tar = new TarArchiveOutputStream(out)) {
            tar.putArchiveEntry(new TarArchiveEntry("latest.csv", TarConstants.LF_SYMLINK));
            tar.closeArchiveEntry();
          }
        });
    assertThat(Collected.of(zip64).rows()).isEqualTo(rows("A"));
    assertThat(Collected.of(concat(link, tar(TWO))).rows()).isEqualTo(rows("A", "B"));
  }

  @Test
  void system_files_are_skipped_silently_and_documents_with_a_warning() {
    Map<String, byte[]> files =
        files(
            "data/", "",
            "__MACOSX/data/a.csv", "\0\5",
            "data/._a.csv", "\0\5",
            ".DS_Store", "\0\0",
            "data\\Thumbs.db", "\0",
            "README.txt", "Hello",
            "doc/manual.PDF", "%PDF",
            "LICENSE", "Apache",
            "_SUCCESS", "",
            "../../NOTICE.csv", table("A"));
    for (byte[] archive : List.of(zip(files), tar(files))) {
      Collected all = Collected.of(archive);
      assertThat(all.rows()).isEqualTo(rows("A"));
      assertThat(all.warnings)
          .containsExactly(
              "skipped as not being data: README.txt, doc/manual.PDF, LICENSE, _SUCCESS (empty)");
    }
    refused(zip(files("README", "Hello")), "holds no data files, only README");
    refused(zip(files()), "holds no data files");
  }

  @Test
  void rejects_and_errors_name_their_member() {
    String partly = new String(table("B"), UTF_8) + "farm,B,never,1\n";
    Collected all = Collected.of(zip(files("in.tar", tar(files("./b.csv", partly)))));
    assertThat(all.rejects).extracting(Reject::line).containsExactly(3L);
    assertThat(all.reasons().get(0)).startsWith("in.tar: b.csv: ");
    refused(tar(files("a", table("A"), "b.bin", "\0\1\2")), "b.bin: ");
    refused(tar(files("a", table("A"), "b.csv", HEADING + "farm,B,never,1\n")), "b.csv: ", "never");
  }

  @Test
  void members_are_read_with_their_own_names() {
    Collected all =
        Collected.of(
            zip(files("metar_20230115_1200.txt", METAR, "x/metar_20240315_1200.txt", METAR)));
    assertThat(all.rows()).hasSize(2);
    assertThat(all.rows().get(0)).contains("2023-01-15T11:53");
    assertThat(all.rows().get(1)).contains("2024-03-15T11:53");
  }

  @Test
  void a_station_list_is_stored_alone_or_reported() {
    assertThat(Collected.of(zip(files("list.csv", LIST))).stations).hasSize(1);
    for (byte[] both :
        List.of(
            zip(files("list.csv", LIST, "a.csv", table("A"))),
            tar(files("a.csv", table("A"), "list.csv", zip(files("inner", LIST)))))) {
      Collected all = Collected.of(both);
      assertThat(all.rows()).isEqualTo(rows("A"));
      assertThat(all.stations).isEmpty();
      assertThat(all.warnings)
          .singleElement()
          .asString()
          .contains("list.csv: the station list was not stored");
      assertThat(format(both)).isEqualTo(format(table("A")));
    }
  }

  @Test
  void many_short_files_give_few_batches_with_the_same_cells() {
    var files = new LinkedHashMap<String, byte[]>();
    var expected = new ArrayList<String>();
    for (int i = 0; i < 1_500; i++) {
      String row = "farm,S" + i % 7 + ",2024-05-01T12:00:00Z,";
      String text =
          switch (i % 3) {
            case 0 -> METAR;
            case 1 -> HEADING + (row + i + ".50\n").repeat(i == 700 ? 2_000 : 1);
            default -> "network,station,time,RELH,TMPF\n" + row + "-9999.0,\n";
          };
      String name = i + "/metar_20240315_1200.txt";
      byte[] bytes = text.getBytes(UTF_8);
      files.put(name, bytes);
      ReaderOptions options = ReaderOptions.DEFAULTS.withHints(SourceHints.NONE.withName(name));
      expected.addAll(Collected.of(options, r -> r.feed(bytes, 0, bytes.length)).rows());
    }
    Collected all = Collected.of(tar(files));
    assertThat(all.rows())
        .map(ContainersTest::cells)
        .isEqualTo(expected.stream().map(ContainersTest::cells).toList());
    assertThat(all.batches).hasSize(3);
  }

  private static List<String> cells(String row) {
    return Stream.of(row.split(" ")).sorted().toList();
  }

  @Test
  void the_format_is_that_of_the_members() {
    assertThat(format(xz(tar(TWO)))).isEqualTo("csv");
    assertThat(format(zip(files("a", table("A"), "metar_20240315_1200.txt", METAR))))
        .isEqualTo("csv+metar");
  }

  private static List<byte[]> samples() {
    return List.of(zip(TWO), tar(TWO), bzip2(table("A")), xz(table("A")), zstd(table("A")));
  }

  @Test
  void truncation_anywhere_fails() {
    for (byte[] whole : samples()) {
      // A tar archive is complete after the first block of its end marker.
      int complete = Math.min(whole.length, 5 * TarFiles.BLOCK_BYTES);
      for (int length = 1; length < complete; length++) {
        byte[] cut = Arrays.copyOf(whole, length);
        assertThatThrownBy(() -> Collected.of(cut), "%d of %d bytes", length, whole.length)
            .isInstanceOf(FormatException.class);
      }
    }
  }

  @Test
  void damage_fails_or_changes_nothing() {
    for (byte[] whole : List.of(zip(TWO), bzip2(tar(TWO)), xz(tar(TWO)), zstd(tar(TWO)))) {
      for (int at = 0; at < whole.length; at++) {
        byte[] damaged = whole.clone();
        damaged[at] ^= (byte) (1 << at % 8);
        try {
          assertThat(Collected.of(damaged).rows()).as("byte %d", at).isEqualTo(rows("A", "B"));
        } catch (FormatException e) {
          assertThat(e.getMessage()).isNotBlank();
        }
      }
    }
    byte[] archive = tar(TWO);
    archive[2 * TarFiles.BLOCK_BYTES] ^= 1;
    refused(archive, "checksum of a header");
  }

  @Test
  void an_encrypted_member_is_named() {
    byte[] archive = zip(TWO);
    archive[new String(archive, ISO_8859_1).lastIndexOf("PK\1\2") + 8] |= 1;
    refused(archive, "b.csv: the file is encrypted");
  }

  @Test
  void unpacked_bytes_are_counted_over_all_members_and_levels() {
    int each = table("A").length;
    byte[] inner = gzip(table("A"));
    Map<byte[], Integer> sizes =
        Map.of(
            zip(TWO), 2 * each,
            tar(files("a", xz(table("A")), "b", zstd(table("B")), "c", bzip2(table("C")))),
                3 * each,
            zip(files("a.gz", inner)), inner.length + each);
    sizes.forEach((input, size) -> {
      assertThat(limited(input, size).rows()).isNotEmpty();
      assertThatThrownBy(() -> limited(input, size - 1))
          .isInstanceOf(FormatException.class)
          .hasMessageContaining("limits.putBytesMax");
    });
  }

  private static Collected limited(byte[] input, long bytes) {
    return Collected.of(
        new ReaderOptions(10, "default", bytes), reader -> reader.feed(input, 0, input.length));
  }

  @Test
  void nesting_is_limited() {
    byte[] input = table("A");
    for (int i = 0; i < Layer.DEPTH_MAX; i++) {
      input = i % 2 == 0 ? gzip(input) : zip(files("x", input));
    }
    assertThat(Collected.of(input).rows()).isEqualTo(rows("A"));
    refused(gzip(input), "nested more than");
  }

  @Test
  void entries_count_towards_the_limit_of_their_input() {
    var sink = new Collected();
    Layer layer =
        Layer.outermost(
            ReaderOptions.DEFAULTS,
            sink,
            inner -> FormatReaders.detect(ReaderOptions.DEFAULTS, sink),
            (head, options, rows) -> null);
    layer.countEntries(Layer.ENTRIES_MAX - 3);
    assertEntriesLeft(new TarFiles(layer), 3);
  }

  @Test
  @Tag("thorough")
  void an_archive_has_at_most_a_million_entries() {
    assertEntriesLeft(
        FormatReaders.detect(ReaderOptions.DEFAULTS, new Collected()), Layer.ENTRIES_MAX);
  }

  private static void assertEntriesLeft(FormatReader reader, int entries) {
    byte[] header = tar(files("folder/", ""));
    int[] sent = {0};
    var endless =
        new SequenceInputStream(
            Collections.enumeration(
                new AbstractList<InputStream>() {
                  @Override
                  public InputStream get(int index) {
                    sent[0]++;
                    return new ByteArrayInputStream(header, 0, TarFiles.BLOCK_BYTES);
                  }

                  @Override
                  public int size() {
                    return Integer.MAX_VALUE;
                  }
                }));
    assertThatThrownBy(() -> reader.read(endless))
        .hasMessageContaining("more than 1000000 entries");
    assertThat(sent[0]).isEqualTo(entries + 1);
  }

  private static byte[] zstdWithWindow(int log, byte[] bytes) {
    return written(out -> {
      try (var zstd = new ZstdOutputStream(out).setWindowLog(log)) {
        zstd.write(bytes);
        zstd.flush();
      }
    });
  }

  @Test
  void windows_are_reserved_when_a_stream_needs_them_and_summed_over_levels() throws IOException {
    byte[] second = "farm,B,2024-05-01T12:00:00Z,18.5\n".getBytes(UTF_8);
    var options = new LZMA2Options(0);
    options.setDictSize(16 << 20);
    byte[] growing =
        concat(
            xz(table("A")),
            written(out -> Archives.write(new XZOutputStream(out, options), second)));
    byte[] input =
        concat(
            zstd(Arrays.copyOf(growing, 20)),
            zstdWithWindow(25, Arrays.copyOfRange(growing, 20, growing.length)));
    var all = new Collected();
    var reserved = new ArrayList<Long>();
    FormatReader reader =
        FormatReaders.detect(
            ReaderOptions.DEFAULTS,
            new ForwardingSink(all) {
              @Override
              public void reserve(long bytes) {
                reserved.add(bytes >> 20);
              }
            });
    reader.read(input);

    assertThat(all.rows()).isEqualTo(rows("A", "B"));
    assertThat(reserved).endsWith(32L + 16);

    byte[] huge = zstdWithWindow(20, table("A"));
    huge[5] = (byte) ((31 - 10) << 3);
    refused(huge, "MiB of memory", "decompress it first");
  }

  @Test
  void exceptions_of_the_sink_pass_unchanged() {
    var failure = new IllegalStateException("full");
    for (byte[] input : samples()) {
      FormatReader reader =
          FormatReaders.detect(
              ReaderOptions.DEFAULTS,
              new ForwardingSink(new Collected()) {
                @Override
                public void batch(ObservationBatch batch) {
                  throw failure;
                }
              });
      assertThatThrownBy(
              () -> {
                reader.read(input);
              })
          .isSameAs(failure);
    }
  }

  @Test
  void no_file_stays_open_after_success_or_failure() throws IOException {
    assumeTrue(Files.isDirectory(Path.of("/proc/self/fd")), "needs /proc");
    var noise = new byte[4_096];
    new Random(1).nextBytes(noise);
    byte[] input = gzip(tar(files("in.zip", zip(files("a", table("A"), "b.png", noise)))));
    ReaderOptions options = ReaderOptions.DEFAULTS.withTemporary(folder);

    var failing =
        new InputStream() {
          @Override
          public int read() throws IOException {
            assertThat(openFiles()).isOne();
            throw new UncheckedIOException(new IOException("the sender has gone"));
          }
        };
    var abandoned =
        new SequenceInputStream(new ByteArrayInputStream(input, 0, input.length / 2), failing);
    assertThatThrownBy(() -> new DetectingReader(options, new Collected()).read(abandoned))
        .hasRootCauseMessage("the sender has gone");
    assertThat(openFiles()).isZero();

    assertThatThrownBy(() -> Collected.of(options, r -> r.feed(input, 0, input.length / 2)))
        .isInstanceOf(FormatException.class);
    assertThat(Collected.of(options, r -> r.feed(input, 0, input.length)).rowCount()).isOne();
    assertThat(openFiles()).isZero();
    assertThat(folder).isEmptyDirectory();
  }

  private long openFiles() throws IOException {
    try (Stream<Path> links = Files.list(Path.of("/proc/self/fd"))) {
      return links.filter(this::isInFolder).count();
    }
  }

  private boolean isInFolder(Path link) {
    try {
      return Files.readSymbolicLink(link).startsWith(folder);
    } catch (IOException closedMeanwhile) {
      return false;
    }
  }
}
