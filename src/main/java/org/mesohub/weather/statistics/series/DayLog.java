package org.mesohub.weather.statistics.series;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.weather.statistics.days.DayTable;

/** The finished days of a daily summary, in packed tables that spill like finished periods. */
final class DayLog {
  /**
   * The rows {@code from} to {@code to - 1} of a table.
   *
   * @param unit of its numbers
   * @param bits for each source of the table, its bit in the request; empty if they are the same
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Part(DayTable table, int from, int to, String unit, long[] bits) {
    /** Turns some {@link DayColumn#SOURCES} of the table into those of the request. */
    long requested(long sources) {
      long marks = -1L << SummaryDays.SOURCES_MAX;
      if (bits.length == 0) {
        return sources;
      }
      long requested = sources & marks;
      for (long left = sources & ~marks; left != 0; left &= left - 1) {
        requested |= bits[Long.numberOfTrailingZeros(left)];
      }
      return requested;
    }
  }

  private final PeriodStore.Log log;
  private final List<String> units = new ArrayList<>(1);

  DayLog(PeriodStore store) {
    this.log = store.new Log();
  }

  /** Appends some days of a packed table. */
  void append(byte[] packed, TimeRange days, String unit, long[] bits) {
    if (!units.contains(unit)) {
      units.add(unit);
    }
    log.append(
        (2 + bits.length) * Long.BYTES + 3 * Integer.BYTES + packed.length,
        out -> {
          out.putLong(days.fromMicros()).putLong(days.toMicros()).putInt(units.indexOf(unit));
          out.putInt(bits.length);
          LongStream.of(bits).forEach(out::putLong);
          out.putInt(packed.length).put(packed);
        });
  }

  /** Supplies the parts in order, then null. Once, after the last {@link #append}. */
  Supplier<@Nullable Part> read() {
    return log.read(() -> this::part);
  }

  private Part part(ByteBuffer in) {
    long from = in.getLong();
    long to = in.getLong();
    String unit = units.get(in.getInt());
    var bits = new long[in.getInt()];
    for (int source = 0; source < bits.length; source++) {
      bits[source] = in.getLong();
    }
    var packed = new byte[in.getInt()];
    in.get(packed);
    var table = new DayTable(new DayBlock(List.of(), packed));
    return new Part(table, table.rowAt(from), table.rowAt(to), unit, bits);
  }
}
