package org.mesohub.input.ingest.buffer;

import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.InputTable;
import org.mesohub.observation.Column;
import org.mesohub.proto.internal.v1.TableReading;

/** The headings, station and period by which an edited or renamed table is recognized. */
final class TableOutline {
  private static final int COLUMNS_MAX = 64;

  /** A prime that keeps a hash within two bytes of the journal. */
  private static final int HASH_MAX = 16_381;

  private final int headings;
  private final @Nullable String zone;
  private final List<Integer> targets;
  private final Set<Integer> stored = new HashSet<>();
  private final LongSummaryStatistics micros = new LongSummaryStatistics();
  private int station = Integer.MAX_VALUE;

  TableOutline(InputTable table) {
    headings =
        table.columns().stream().map(InputTable.Source::heading).sorted().toList().hashCode();
    targets =
        table.columns().stream()
            .map(InputTable.Source::target)
            .filter(Objects::nonNull)
            .map(TableOutline::hash)
            .toList();
    zone = table.draft().lines().filter(line -> line.startsWith("zone :")).findFirst().orElse(null);
  }

  void addColumn(Column column) {
    stored.add(hash(column));
  }

  void addRow(int stationHash, long timeMicros) {
    station = Math.min(station, stationHash);
    micros.accept(timeMicros);
  }

  void addTo(TableReading.Builder record, @Nullable ZoneId given) {
    String stated = given == null ? zone : "zone : " + given.getId();
    record
        .setTableHash(31 * headings + station)
        .addAllColumnHashes(targets.stream().filter(stored::contains).limit(COLUMNS_MAX).toList())
        .setZoneHash(stated == null ? 0 : shorten(stated.hashCode()))
        .setFirstSecond(micros.getMin() / 1_000_000)
        .setLastSecond(micros.getMax() / 1_000_000);
  }

  /** Whether an earlier table of this period had another zone, or a column that this one lacks. */
  boolean conflicts(TableReading now, TableReading earlier) {
    return earlier.getFirstSecond() <= now.getLastSecond()
        && now.getFirstSecond() <= earlier.getLastSecond()
        && (!targets.containsAll(earlier.getColumnHashesList())
            || (now.getZoneHash() != 0
                && earlier.getZoneHash() != 0
                && now.getZoneHash() != earlier.getZoneHash()));
  }

  /** Omits the interval and the kind, which depend on the rows. */
  private static int hash(Column column) {
    return shorten(Objects.hash(column.variable(), column.unit(), column.level(), column.sensor()));
  }

  private static int shorten(int hash) {
    return 1 + Math.floorMod(hash, HASH_MAX);
  }
}
