package org.mesohub.query.monitor;

import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.rules.RulePeriod;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.GaugeRecord;
import org.mesohub.weather.overview.Current;
import org.mesohub.weather.overview.Faults;
import org.mesohub.weather.overview.Listing;
import org.mesohub.weather.overview.Recent;
import org.mesohub.weather.overview.Status;
import org.mesohub.weather.overview.Today;
import org.mesohub.weather.overview.UsableRows;
import org.mesohub.weather.statistics.precipitation.EarlierReadings;
import org.mesohub.weather.statistics.precipitation.Reports;

/** The mutable state of one station, which {@link Tracker} owns. */
final class TrackedStation {
  Listing listing;
  Recent recent = new Recent();
  Today today;

  /** Its flags and adjustments. */
  private List<Edit> rules = List.of();

  /** Whether {@link #recent} must be read again. */
  boolean stale = true;

  /** Why some of its rows could not be read; empty if all could. */
  private String failure = "";

  /** Whether the listing has changed since the zone of {@link #today} was chosen. */
  private boolean isRelisted;

  private long changed;
  private long revised;
  private @Nullable Status status;

  TrackedStation(Listing listing, long nowMicros, long version) {
    this.listing = listing;

    this.today = new Today(listing.zoneAt(nowMicros), nowMicros);
    revise(version);
  }

  StationKey key() {
    return listing.key();
  }

  /** Discards all that was read. */
  void touch(long version) {
    failure = "";
    stale = true;
    Stream.of(Today.Part.values()).forEach(today::invalidate);
    changed = version;
    status = null;
  }

  /** As {@link #touch}, and outdates its check. */
  void revise(long version) {
    touch(version);
    revised = version;
  }

  void apply(List<Edit> next, long version) {
    if (!next.equals(rules)) {
      rules = next;
      revise(version);
    }
  }

  void relist(Listing next, long version) {
    if (!next.description().equals(listing.description())
        || !next.history().equals(listing.history())) {
      changed = version;
      revised = version;
    }
    if (listing.history().hasMoved()
        && !(next.history().equals(listing.history()) && next.places().equals(listing.places()))) {
      touch(version); // the recent rows were read with the coordinates of a move
    }
    if (!GaugeRecord.of(next.history()).equals(GaugeRecord.of(listing.history()))) {
      today.invalidate(Today.Part.RAIN);
    }
    listing = next;
    isRelisted = true;
    status = null;
  }

  /** Starts another day at midnight, or if the zone has changed. */
  void turnDay(long nowMicros) {
    boolean isOver = !today.range().contains(nowMicros);
    if (!isOver && !isRelisted && listing.history().periods().size() == 1) {
      return;
    }
    isRelisted = false;
    ZoneId zone = listing.zoneAt(nowMicros);
    if (isOver || !zone.equals(today.zone())) {
      today = new Today(zone, nowMicros);
      status = null;
    }
  }

  void fail(String cause) {
    failure = cause;
    status = null;
  }

  boolean hasFailed() {
    return !failure.isEmpty();
  }

  /** Forgets the recent rows, which are then read again. */
  void restart() {
    recent = new Recent();
    stale = false;
    status = null;
  }

  void reset(Today.Part part) {
    today.reset(part);
    status = null;
  }

  /** Takes rows that were stored or corrected since the last version, in time order. */
  void add(UsableRows rows, int from, int to, long horizonMicros, long version) {
    ObservationBatch batch = rows.batch();
    long[] times = batch.timeMicros();
    changed = version;
    status = null;
    if (times[to - 1] < neededFromMicros()) {
      backfill();
      return;
    }
    if (times[from] <= recent.lastMicros()) {
      revise(version);
    } else if (stale
        || recent.isEmpty()
        || Math.max(times[to - 1], listing.lastMicros()) >= horizonMicros) {
      touch(version);
    } else {
      recent.add(rows, from, to);
      today.append(batch, from, to);
      if (rules.stream().anyMatch(this::affectsRain)) {
        today.invalidate(Today.Part.RAIN);
      }
    }
  }

  /** Notes that rows before a time may have been deleted. */
  void lose(long endMicros, long version) {
    if (endMicros > neededFromMicros()) {
      revise(version);
    } else {
      changed = version;
      status = null;
      backfill();
    }
  }

  /** Notes a change of old rows, which may have a gauge's level before an outage. */
  private void backfill() {
    if (EarlierReadings.appliesTo(listing.variables())) {
      today.invalidate(Today.Part.RAIN);
    }
  }

  /** Earlier rows matter only as history for the checks. */
  private long neededFromMicros() {
    return Math.min(recent.neededFromMicros(), today.neededFromMicros());
  }

  /** Totals apply a rule to the time that a report covers, and not only to its row. */
  private boolean affectsRain(Edit rule) {
    Target target = Target.parse(((Change.Rule) rule.change()).variable());
    return RulePeriod.reach(rule).toMicros() > today.neededFromMicros()
        && (target == null
            || Reports.VARIABLES.stream()
                .anyMatch(id -> target.overlaps(new Target(id, null, Target.ANY, Target.ANY))));
  }

  Status status(Current.Factory values) {
    if (status == null) {
      boolean unreadable = hasFailed() && recent.isEmpty();
      long lastRow = unreadable ? listing.lastMicros() : recent.lastMicros();
      Stream<String> failures =
          hasFailed() ? Stream.of("some values are unknown (" + failure + ")") : Stream.empty();
      List<String> faults =
          Stream.of(failures, recent.faults(), today.faults()).flatMap(some -> some).toList();
      status =
          new Status(
              listing,
              recent.isEmpty() ? lastRow : recent.lastReportMicros(listing.firstMicros()),
              lastRow,
              recent.intervalMicros(),
              values.of(recent.current()),
              today.figures(),
              rules.stream().filter(rule -> rule.change() instanceof Change.Flag).toList(),
              faults.isEmpty() ? List.of() : new Faults(faults, recent.sensorFaults()),
              unreadable,
              changed,
              revised);
    }
    return status;
  }
}
