package org.mesohub.storage.scan;

import java.util.LinkedHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RestoreOverlay;
import org.mesohub.storage.scan.plan.KeyFingerprints;
import org.mesohub.storage.segment.Batches;

/**
 * The key index: a hash set of the stored keys of each day that receives small puts. It proves a
 * key new however many runs its day has. A day's set belongs to one version of the day and includes
 * all keys then stored, perhaps some deleted since. For one thread, except {@link #learn}.
 *
 * <p>Most puts go forward in time, and need no key from before. So a day may have a <i>horizon</i>,
 * up to which any key is taken for stored: it begins with the one that its manifests tell, and gets
 * one when its hashes have to make room. Keys are read only when a put has rows up to the horizon.
 */
public final class KnownKeys {
  /**
   * Hashes of a day. They have 32 bits: in a day of a million keys one new key in 4,000 is taken
   * for a known one, and looked for in vain.
   */
  private static final class OfDay {
    long version;
    KeyHashSet hashes = new KeyHashSet();

    /** Keys up to this time need no hash; Long.MIN_VALUE when all have one. */
    long horizonMicros;

    /** No key is later. */
    long latestMicros;

    OfDay(long version, long horizonMicros) {
      this.version = version;
      this.horizonMicros = horizonMicros;
      this.latestMicros = horizonMicros;
    }

    /** Makes room: all that is known so far goes behind the horizon. */
    void shed() {
      hashes = new KeyHashSet();
      horizonMicros = latestMicros;
    }
  }

  /** What another thread has learned. */
  private record Learned(int epochDay, OfDay keys) {}

  private final QueryEngine engine;
  private final long keysMax;
  private final long rowsMax;
  private final Consumer<Day> largeDays;
  private final AtomicReference<@Nullable Learned> learned = new AtomicReference<>();

  /** The day used longest ago comes first. */
  private final LinkedHashMap<Integer, OfDay> days = new LinkedHashMap<>(16, 0.75f, true);

  /** Keys there is room for in all days. */
  private long keys;

  /** Rows that the call under way may still read. */
  private long mayLearn;

  /**
   * @param keysMax most keys there is room for at once, 8 bytes each; those of days used longest
   *     ago go first
   * @param rowsMax rows that one call reads, all together: neither a large day nor a few rows of
   *     many days may keep the thread
   * @param largeDays told, with each put, of a day that {@link #learn} should be called for
   */
  public KnownKeys(QueryEngine engine, long keysMax, long rowsMax, Consumer<Day> largeDays) {
    this.engine = engine;
    this.keysMax = keysMax;
    this.rowsMax = rowsMax;
    this.largeDays = largeDays;
  }

  /** Those of some rows whose keys may be stored, in the same order; may read from the store. */
  public ObservationBatch maybeStored(CatalogueState basis, ObservationBatch rows) {
    mayLearn = Math.min(rowsMax, keysMax);
    var picks = new int[rows.rows()];
    int picked = 0;
    long[] time = rows.timeMicros();
    for (int row = 0; row < picks.length; ) {
      Day day = Day.of(time[row]);
      int end = row;
      long earliest = Long.MAX_VALUE;
      for (; end < picks.length && Day.epochDayOf(time[end]) == day.epochDay(); end++) {
        earliest = Math.min(earliest, time[end]);
      }
      OfDay known = at(basis, day, earliest);
      for (; row < end; row++) {
        if (time[row] <= known.horizonMicros
            || (time[row] <= known.latestMicros
                && known.hashes.has(hash(rows.stationAt(row), time[row])))) {
          picks[picked++] = row;
        }
      }
      trim();
    }
    return picked == picks.length ? rows : Batches.gather(rows, picks, picked);
  }

  /** Notes the keys of a commit that was compared with {@code basis} and is part of a state. */
  public void committed(CatalogueState basis, CatalogueState after, long commit, PutKeys put) {
    put.byDay()
        .forEach((epochDay, added) -> {
          var day = new Day(epochDay);
          OfDay known = days.get(epochDay);
          if (known != null
              && known.version == basis.dayVersion(day)
              && after.dayVersion(day) == commit) {
            int before = known.hashes.room();
            for (int i = 0; i < added.count(); i++) {
              known.hashes.add(fold(added.hash(i)));
            }
            known.latestMicros = Math.max(known.latestMicros, added.latestMicros());
            known.version = commit;
            keys += known.hashes.room() - before;
          }
        });
    trim();
  }

  /**
   * Learns a day of any size, for the next call that asks for it; for any thread, as it may take
   * seconds. The state must be pinned.
   */
  public void learn(CatalogueState at, Day day) {
    var ofDay = new OfDay(0, Long.MIN_VALUE);
    if (read(at, day, ofDay, dayKeysMax()) >= 0) {
      ofDay.version = at.dayVersion(day);
      learned.set(new Learned(day.epochDay(), ofDay));
    }
  }

  /** What is known of a day as a state has it, from some time on if that can be had. */
  private OfDay at(CatalogueState basis, Day day, long fromMicros) {
    OfDay known = best(day);
    if (known == null || !catchUp(basis, day, known)) {
      known =
          new OfDay(basis.dayVersion(day), engine.storedReads().keys().latestMicros(basis, day));
    }
    if (fromMicros <= known.horizonMicros) {
      OfDay whole = whole(basis, day);
      known = whole == null ? known : whole;
    }
    days.put(day.epochDay(), known);
    keys += known.hashes.room();
    return known;
  }

  /** Takes out what is known of a day, or what was learned of it if that is worth more. */
  private @Nullable OfDay best(Day day) {
    OfDay known = days.remove(day.epochDay());
    keys -= known == null ? 0 : known.hashes.room();
    Learned news = learned.get();
    if (news == null || news.epochDay != day.epochDay()) {
      return known;
    }
    learned.compareAndSet(news, null);
    boolean isBetter =
        known == null || known.horizonMicros > Long.MIN_VALUE || known.version < news.keys.version;
    return isBetter ? news.keys : known;
  }

  /** All keys of a day; null when they are too many to be read now. */
  private @Nullable OfDay whole(CatalogueState basis, Day day) {
    DayEntry entry = basis.days().get(day);
    if (entry != null && entry.rows() > mayLearn) {
      if (entry.rows() <= dayKeysMax()) {
        largeDays.accept(day);
      }
      return null;
    }
    var all = new OfDay(0, Long.MIN_VALUE);
    return catchUp(basis, day, all) ? all : null;
  }

  /**
   * Reads what a day got since it was known; false when that is too much, or the day was replaced.
   */
  private boolean catchUp(CatalogueState basis, Day day, OfDay known) {
    long version = basis.dayVersion(day);
    if (known.version >= version) {
      return known.version == version;
    }
    if (known.version > 0 && RestoreOverlay.mayFollow(basis, known.version)) {
      return false;
    }
    mayLearn = read(basis, day, known, mayLearn);
    known.version = version;
    return mayLearn >= 0;
  }

  /** Adds what came after the version known; gives how many rows less than allowed it were. */
  private long read(CatalogueState at, Day day, OfDay known, long rowsMax) {
    var left = new long[] {rowsMax};
    engine
        .storedReads()
        .keys()
        .forEach(
            at,
            day,
            known.version,
            (station, time) -> {
              known.hashes.add(hash(station, time));
              known.latestMicros = Math.max(known.latestMicros, time);
              return --left[0] >= 0;
            });
    return left[0];
  }

  /** Room comes in powers of two: a day of more keys would be let go of as soon as it is known. */
  private long dayKeysMax() {
    return Long.highestOneBit(keysMax);
  }

  /** Lets the hashes of the days go that were used longest ago, and then such days themselves. */
  private void trim() {
    var oldest = days.values().iterator();
    while (keys > keysMax && oldest.hasNext()) {
      OfDay day = oldest.next();
      if (day.hashes.hasGrown()) {
        keys -= day.hashes.room();
        day.shed();
        keys += day.hashes.room();
      }
    }
    oldest = days.values().iterator();
    while (keys > keysMax && oldest.hasNext()) {
      keys -= oldest.next().hashes.room();
      oldest.remove();
    }
  }

  private static int hash(StationKey station, long timeMicros) {
    return fold(KeyFingerprints.hash(station, timeMicros));
  }

  private static int fold(long hash) {
    int folded = (int) (hash ^ hash >>> 32);
    return folded == 0 ? 1 : folded;
  }
}
