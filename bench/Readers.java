import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.mesohub.format.FormatReader;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.format.SourceHints;
import org.mesohub.observation.ObservationBatch;

/**
 * Measures the rows per second of each text reader, by the CPU time of one thread, beside DuckDB's
 * CSV reader on one thread. Arguments: the templates, the number of rows, and a pattern of names.
 */
public final class Readers {
  private static final int ROUNDS = 5;
  private static final int WARMUP = 3;
  private static final int STATIONS = 200;

  /** A block of readers.txt: a name, header lines, and a last line that formats each row. */
  private record Template(String name, List<String> header, String row) {
    static Template of(String block) {
      List<String> lines = block.lines().toList();
      return new Template(
          lines.get(0), lines.subList(1, lines.size() - 1), lines.get(lines.size() - 1));
    }

    byte[] file(int rows) {
      var out = new ByteArrayOutputStream();
      header.forEach(line -> out.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8)));
      var random = new Random(1);
      Locale locale = name.contains("decimal comma") ? Locale.GERMANY : Locale.ROOT;
      boolean oneStation = !row.contains("%1$");
      for (int i = 0; i < rows; i++) {
        int step = oneStation ? i : i / STATIONS;
        LocalDateTime time =
            LocalDateTime.of(2018, 3, 13, 0, 0)
                .plusMinutes((name.equals("ISD-Lite") ? 60L : 5L) * step);
        String line =
            String.format(
                locale,
                row + "\n",
                i % STATIONS,
                time,
                random.nextInt(300) / 10.0,
                random.nextInt(98),
                random.nextInt(360),
                950 + random.nextInt(800) / 10.0,
                5 * step,
                random.nextInt(30));
        out.writeBytes(line.getBytes(StandardCharsets.UTF_8));
      }
      if (name.equals("NCCSV")) {
        out.writeBytes("*END_DATA*\n".getBytes(StandardCharsets.UTF_8));
      }
      return out.toByteArray();
    }
  }

  /** The file in the container or binary format that a template's name ends with. */
  private static byte[] converted(byte[] csv, String name) throws IOException, SQLException {
    if (name.endsWith("as zip")) {
      var out = new ByteArrayOutputStream();
      try (var zip = new ZipOutputStream(out)) {
        zip.putNextEntry(new ZipEntry("table.csv"));
        zip.write(csv);
      }
      return out.toByteArray();
    }
    if (!name.endsWith("as Parquet")) {
      return csv;
    }
    Path path = Files.write(Files.createTempFile("readers", ".csv"), csv);
    Path parquet = Path.of(path + ".parquet");
    try (var db = DriverManager.getConnection("jdbc:duckdb:");
        var sql = db.createStatement()) {
      sql.execute("COPY (FROM read_csv('" + path + "')) TO '" + parquet + "'");
      return Files.readAllBytes(parquet);
    } finally {
      Files.delete(path);
      Files.deleteIfExists(parquet);
    }
  }

  private static final class Counter implements RowSink {
    long rows;

    @Override
    public void batch(ObservationBatch batch) {
      rows += batch.rows();
    }

    @Override
    public void reject(Reject reject) {
      throw new IllegalStateException(reject.reason() + ": " + reject.string());
    }

    @Override
    public void rejectCell(Reject reject) {
      reject(reject);
    }
  }

  private Readers() {}

  public static void main(String[] args) throws IOException, SQLException {
    int rows = Integer.parseInt(args[1]);
    Pattern wanted = Pattern.compile(args[2]);
    System.out.println(
        "| input | format | bytes per row | rows/s | MB/s | × DuckDB |\n|---|---|---|---|---|---|");
    for (String block : Files.readString(Path.of(args[0])).split("\n\n")) {
      Template template = Template.of(block);
      if (!block.startsWith("#") && wanted.matcher(template.name).find()) {
        measure(template, rows);
      }
    }
  }

  private static void measure(Template template, int rows) throws IOException, SQLException {
    byte[] file = converted(template.file(rows), template.name);
    var hints =
        new SourceHints(
            template.name.equals("NDBC") ? "41001h2018.txt" : "KSLC_20180313_20180331.txt", null, 1_530_000_000_000_000L, ZoneOffset.UTC, "");
    double[] seconds = new double[WARMUP + ROUNDS];
    String format = "";
    for (int round = 0; round < seconds.length; round++) {
      long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      var counter = new Counter();
      FormatReader reader = FormatReaders.detect(ReaderOptions.DEFAULTS.withHints(hints), counter);
      format = reader.read(file);
      seconds[round] =
          (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1e9;
      if (counter.rows != rows) {
        throw new IllegalStateException(template.name + " gave " + counter.rows + " rows");
      }
    }
    double median = median(seconds);
    String peer =
        template.name.startsWith("table") || template.name.startsWith("own CSV")
            ? "%.2f".formatted(duckDb(file, template.name) / median)
            : "";
    System.out.printf(
        Locale.ROOT,
        "| %s | `%s` | %d | %,d | %.0f | %s |%n",
        template.name,
        format,
        file.length / rows,
        Math.round(rows / median / 1e4) * 10_000,
        file.length / median / 1e6,
        peer);
  }

  /** Seconds in which DuckDB parses all columns of a file. */
  private static double duckDb(byte[] file, String name) throws IOException, SQLException {
    Path path = Files.write(Files.createTempFile("readers", ".csv"), file);
    String options = name.contains("decimal comma") ? ", delim = ';', decimal_separator = ','" : "";
    double[] seconds = new double[WARMUP + ROUNDS];
    try (var db = DriverManager.getConnection("jdbc:duckdb:");
        var sql = db.createStatement()) {
      sql.execute("SET threads = 1");
      for (int round = 0; round < seconds.length; round++) {
        long start = System.nanoTime();
        sql.executeQuery("SELECT count(COLUMNS(*)) FROM read_csv('" + path + "'" + options + ")")
            .close();
        seconds[round] = (System.nanoTime() - start) / 1e9;
      }
    } finally {
      Files.delete(path);
    }
    return median(seconds);
  }

  private static double median(double[] seconds) {
    return Arrays.stream(seconds).skip(WARMUP).sorted().toArray()[ROUNDS / 2];
  }
}
