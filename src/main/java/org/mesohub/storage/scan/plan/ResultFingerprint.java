package org.mesohub.storage.scan.plan;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.StoredId;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.ValueMark;
import org.mesohub.storage.scan.result.Review;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.support.hash.Sha256;

/**
 * Computes the cache key of a result: a hash of the query and of the runs and tombstones of the
 * days that it reads, or of its stations' {@link RecentVersions}. Results with one key have the
 * same rows in the same order, whenever and wherever they are read; whatever changes a result
 * changes its key.
 */
public final class ResultFingerprint {
  /** Each is about 50 bytes to hash. */
  private static final int QUICK_RUNS_MAX = 200;

  /** Rules that are selected and hashed in the time of one run. */
  private static final int RULES_PER_RUN = 128;

  /** Longer ranges have a memoized hash. Exports store the fingerprints of single days. */
  private static final int SHORT_DAYS = 64;

  /** Changes with the rules of the quality checks, because caches outlive a release. */
  private static final int CHECKS_REVISION = 2;

  /** Changes with what a response says of removed values, and with the choice of latest rows. */
  private static final int REMOVAL_REVISION = 2;

  private final MessageDigest digest = Sha256.newDigest();

  private ResultFingerprint() {}

  /**
   * The name of an answer.
   *
   * @param latest the latest row of each station instead of all rows
   * @param owned (network, cluster) pairs whose versions win
   * @param runs hashes of days
   * @param renamed the query's renamed stations
   * @param moves those that replace coordinates in its rows
   */
  public static String of(
      CatalogueState at,
      Query query,
      boolean latest,
      Set<String> owned,
      DayHashCache runs,
      RenamedIds renamed,
      List<Edit> moves) {
    var name = new ResultFingerprint();
    name.add(at.clusterId());
    name.add(latest ? 1 : 0);
    name.question(query);
    name.sorted(owned);
    name.box(at, query.selection().bbox());
    name.rules(Review.of(at, query));
    moves.forEach(move -> name.add(move.id()));
    boolean past = query.history() || query.asOfCommit() != 0;
    name.add(past ? at.floor() : -1);
    TimeRange range = query.selection().range().intersect(TimeRange.ALL);
    if (!range.isEmpty()) {
      name.renames(at, range, renamed);
      TimeRange recent = namedByStation(at, query);
      if (recent.isEmpty()) {
        name.days(at, range, runs);
      } else {
        name.days(at, new TimeRange(range.fromMicros(), recent.fromMicros()), runs);
        name.versions(at, recent, storedIds(query, renamed), runs);
      }
      at.tombstones().stream()
          .filter(tombstone -> !tombstone.range().intersect(range).isEmpty())
          .forEach(name::deletion);
    }
    return HexFormat.of().formatHex(name.digest.digest());
  }

  /**
   * The last part of a query's range, in which only the versions of its stations are named. Other
   * queries may return the empty columns of the stations that share a chunk.
   */
  private static TimeRange namedByStation(CatalogueState at, Query query) {
    boolean readsOnlyOwnRows =
        !query.selection().stations().isEmpty()
            && query.hint() instanceof ScanHint.Order
            && query.versions() == null
            && query.asOfCommit() == 0;
    long from =
        readsOnlyOwnRows ? RecentVersions.firstDay(at).startMicros() : TimeRange.TIME_END_MICROS;
    return query.selection().range().intersect(new TimeRange(from, TimeRange.TIME_END_MICROS));
  }

  private static List<String> storedIds(Query query, RenamedIds renamed) {
    return Stream.concat(
            query.selection().stations().stream().map(StationSelector::station),
            renamed.stations().stream()
                .flatMap(station -> renamed.storedIds(station).stream())
                .map(stored -> stored.id().station()))
        .toList();
  }

  private void days(CatalogueState at, TimeRange range, DayHashCache runs) {
    if (range.isEmpty()) {
      return;
    }
    if (range.lastDay().epochDay() - range.firstDay().epochDay() < SHORT_DAYS) {
      runs.addDays(at, range.firstDay(), range.lastDay(), digest);
    } else {
      digest.update(runs.of(at, range.firstDay(), range.lastDay()));
    }
  }

  private void versions(CatalogueState at, TimeRange range, List<String> ids, DayHashCache runs) {
    for (Map.Entry<Day, DayEntry> day : at.daysBetween(range.firstDay(), range.lastDay())) {
      OptionalLong sum = runs.recent.sum(day.getKey(), day.getValue(), ids);
      if (sum.isEmpty()) {
        runs.addDays(at, day.getKey(), day.getKey(), digest);
      } else if (sum.getAsLong() != 0) {
        add(sum.getAsLong());
      }
    }
  }

  /** The hash of a deletion, as names include it. */
  public static byte[] of(Tombstone tombstone) {
    var name = new ResultFingerprint();
    name.deletion(tombstone);
    return name.digest.digest();
  }

  /** Whether few runs and deletions are to be named, and no chunk is to be read. */
  public static boolean isQuick(CatalogueState at, Query query, DayHashCache hashes) {
    TimeRange range = query.selection().range().intersect(TimeRange.ALL);
    if (!at.edits().isIndexed()
        || (query.asOfCommit() != 0 && query.asOfCommit() < at.edits().commit())) {
      return false;
    }
    int runs = at.tombstones().size() + query.selection().stations().size();
    runs += at.edits().rules().size() / RULES_PER_RUN;
    if (query.selection().stations().isEmpty()) {
      runs += at.edits().ledger().renames().renamed().size();
    }
    if (!range.isEmpty()) {
      for (DayEntry day :
          at.days().subMap(range.firstDay(), true, range.lastDay(), true).values()) {
        runs += 1 + day.runs().size();
        if (runs > QUICK_RUNS_MAX) {
          break;
        }
      }
    }
    TimeRange recent = namedByStation(at, query);
    return runs <= QUICK_RUNS_MAX
        && (recent.isEmpty()
            || at.daysBetween(recent.firstDay(), recent.lastDay()).stream()
                .allMatch(day -> hashes.recent.isAtHand(day.getKey(), day.getValue())));
  }

  private void question(Query query) {
    Selection selection = query.selection();
    range(selection.range());
    stations(selection.stations());
    sorted(selection.networks());
    sorted(selection.where().stream().map(ResultFingerprint::text).toList());
    selection.groups().texts().forEach(this::add);
    add(query.variables().size());
    query.variables().forEach(this::add);
    add(query.units());
    add(query.asOfCommit());
    add((query.history() ? 1 : 0) + (query.deletions() ? 2 : 0));
    add(query.limit());
    add(query.stamped() ? 1 : 0);
    add(query.quality().name());
    if (query.quality() != Quality.KEEP) {
      add(CHECKS_REVISION);
    }
    // Its own revision, since exports store the fingerprints of reads that mark.
    if (query.quality() == Quality.REMOVE) {
      add(REMOVAL_REVISION);
    }
    if (ValueMark.hasValues(query)) {
      add(ValueMark.VALUE);
    }
    add(String.valueOf(query.versions()));
    if (!query.hint().equals(ScanHint.NONE)) {
      add(query.hint().toString());
    }
  }

  /** Lists of stations place rows that have no position. */
  private void box(CatalogueState at, @Nullable BoundingBox box) {
    add(box == null ? "" : box.toString());
    if (box != null) {
      add(at.stationPages().size());
      at.stationPages().forEach(page -> digest.update(page.hash()));
      add(at.edits().commit());
      at.edits().batches().forEach(batch -> add(batch.stamp().batch()));
    }
  }

  /** Adds nothing without rules, so the fingerprints that exports have stored stay valid. */
  private void rules(Review review) {
    if (!review.rules().isEmpty()) {
      add((review.withoutBad() ? 1 : 0) + (review.rules().isForTotals() ? 1 : 0));
      add(review.rules().hash());
    }
  }

  /** Adds nothing for the networks that a short range of days lacks. */
  private void renames(CatalogueState at, TimeRange range, RenamedIds renamed) {
    if (renamed.isEmpty()) {
      return;
    }
    boolean isShort = range.lastDay().epochDay() - range.firstDay().epochDay() < SHORT_DAYS;
    var networks = new HashSet<String>();
    if (isShort) {
      at.daysBetween(range.firstDay(), range.lastDay())
          .forEach(day -> networks.addAll(day.getValue().networks()));
    }
    for (StationKey station : renamed.stations()) {
      if (!isShort || networks.contains(station.network())) {
        List<StoredId> ids = renamed.storedIds(station);
        add(station.network());
        add(ids.size());
        for (StoredId stored : ids) {
          add(stored.id().station());
          if (!stored.period().equals(TimeRange.ALL)) {
            range(stored.period());
          }
        }
      }
    }
  }

  /** With the lengths of its parts: no two conditions have one text. */
  private static String text(Condition condition) {
    var text = new StringBuilder(condition.op().name());
    for (String part : List.of(condition.variable(), condition.unit())) {
      text.append(' ').append(part.length()).append(' ').append(part);
    }
    condition
        .values()
        .forEach(value -> text.append(' ').append(value.length()).append(' ').append(value));
    return text.toString();
  }

  private void deletion(Tombstone tombstone) {
    add(tombstone.commit());
    add(String.valueOf(tombstone.author()));
    range(tombstone.range());
    sorted(tombstone.networks());
    stations(tombstone.stations());
  }

  private void range(TimeRange range) {
    add(range.fromMicros());
    add(range.toMicros());
  }

  private void stations(List<StationSelector> stations) {
    sorted(
        stations.stream()
            .map(s -> s.network().length() + " " + s.network() + s.station())
            .toList());
  }

  private void sorted(Collection<String> texts) {
    List<String> distinct = texts.stream().distinct().sorted().toList();
    add(distinct.size());
    distinct.forEach(this::add);
  }

  private void add(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    add(bytes.length);
    digest.update(bytes);
  }

  private void add(long number) {
    digest.update(ByteBuffer.allocate(Long.BYTES).putLong(0, number));
  }
}
