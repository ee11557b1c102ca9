package org.mesohub.storage.scan.tile;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.mesohub.observation.TimeRange;

/**
 * Describes the files of a period, and is written after them.
 *
 * @param range whole days
 * @param stamps per day, a hash of what the files hold of it
 * @param slabDays no block crosses a multiple of this many days
 * @param columns the names of the columns that are built without a request
 * @param isComplete whether the period has no other columns
 * @param refused the names of the columns whose dictionaries are too large
 */
@SuppressWarnings("ArrayRecordComponent")
public record PeriodManifest(
    TimeRange range,
    long[] stamps,
    int slabDays,
    Set<String> networks,
    Set<String> columns,
    boolean isComplete,
    Set<String> refused) {
  /** Part of every file name: increment it with any change to the format or to the rows held. */
  public static final int FORMAT = 4;

  public PeriodManifest withStamps(long[] other) {
    return new PeriodManifest(range, other, slabDays, networks, columns, isComplete, refused);
  }

  public void write(String file, OutputStream to) throws IOException {
    Footer.write(file, this::write, to);
  }

  private void write(SequenceWriter out) {
    out.number(range.fromMicros());
    out.number(range.toMicros());
    out.number(stamps.length);
    Arrays.stream(stamps).forEach(out::number);
    out.number(slabDays);
    writeNames(networks, out);
    writeNames(columns, out);
    out.number(isComplete ? 1 : 0);
    writeNames(refused, out);
  }

  private static void writeNames(Set<String> names, SequenceWriter out) {
    List<String> sorted = names.stream().sorted().toList();
    LazyList.write(sorted, SequenceWriter::text, out);
  }

  static PeriodManifest read(SequenceReader in) {
    return new PeriodManifest(
        new TimeRange(in.number(), in.number()),
        LongStream.range(0, in.integer()).map(day -> in.number()).toArray(),
        in.integer(),
        readNames(in),
        readNames(in),
        in.integer() == 1,
        readNames(in));
  }

  private static Set<String> readNames(SequenceReader in) {
    return Set.copyOf(new LazyList<>(in, SequenceReader::text));
  }
}
