package org.mesohub.query.alerts;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.AlertStation;
import org.mesohub.query.alerts.Readings.Reading;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.State;

/** Decides whether one station's alert should change. Pure; all times are microseconds. */
final class Judge {
  /** A value that is older changes no alert, however rarely its station reports. */
  static final long CURRENT_MAX = HOURS.toMicros(12);

  /** A station that is first seen with an older newest row is an archive. */
  private static final long ARCHIVE_AGE = DAYS.toMicros(7);

  /**
   * A reason to fire, or to resolve, a station's alert.
   *
   * @param delay how long the reason must persist, by the clock
   * @param since what to store as the start of an alert
   * @param entry the station's line in the message
   */
  record Change(boolean fires, long delay, long since, AlertStation entry) {}

  /**
   * The last period in which the cluster accepted no rows.
   *
   * @param ago the time since its end
   */
  record Outage(long length, long ago) {
    static final Outage NONE = new Outage(0, 0);

    /** Whether a station may be silent only because it could not report. */
    boolean excuses(Rule rule, Health station, long now) {
      long interval = station.intervalMicros() > 0 ? station.intervalMicros() : Long.MAX_VALUE;
      return ago < Math.min(length, Math.min(interval, HOURS.toMicros(1)) + SECONDS.toMicros(30))
          && !isSilent(rule, station, now - ago - length);
    }
  }

  /** Stations that were seen while they were no archive. */
  private final Set<StationKey> watched = new HashSet<>();

  /**
   * Null if the alert stays as it is.
   *
   * @param since the start of the station's alert; null if it is not firing
   */
  @Nullable Change judge(
      Rule rule,
      Health station,
      @Nullable Reading reading,
      @Nullable Long since,
      long now,
      Outage outage) {
    if (rule.condition() != null) {
      return reading == null ? null : byValue(rule, station, reading, since != null, now);
    }
    return rule.when().equals(AlertSettings.SILENT)
        ? bySilence(rule, station, since, now, outage)
        : byFindings(rule, station, since, now);
  }

  /** Whether a value, with those before it, fires an alert or resolves one that is firing. */
  static boolean turns(Rule rule, Reading reading, boolean firing) {
    long needed =
        !firing
            ? MICROSECONDS.convert(rule.lasting())
            : reading.marginal() ? MICROSECONDS.convert(rule.resolveAfter()) : 0;
    return reading.holds() != firing && reading.timeMicros() - reading.sinceMicros() >= needed;
  }

  /** Amounts that begin earlier may have been tipped during maintenance, and fire no alert. */
  static long totalsFrom(Rule rule, Health station, boolean firing) {
    boolean above = rule.condition() != null && Readings.sign(rule.condition()) > 0;
    return above && !firing ? station.maintenanceEndMicros() : Long.MIN_VALUE;
  }

  private static @Nullable Change byValue(
      Rule rule, Health station, Reading latest, boolean firing, long now) {
    Reading reading = latest.turn() == null ? latest : latest.turn();
    if (!turns(rule, reading, firing)
        || (latest.turn() == null && !isCurrent(now - latest.timeMicros(), station))) {
      return null;
    }
    long window = MICROSECONDS.convert(rule.window());
    long from = Math.max(reading.timeMicros() - window, totalsFrom(rule, station, firing));
    return new Change(
        !firing,
        0,
        reading.sinceMicros(),
        entry(station)
            .setTimeUs(reading.timeMicros())
            .setFromUs(window == 0 ? 0 : from)
            .setValue(reading.value().text())
            .setUnit(reading.value().unit())
            .build());
  }

  private @Nullable Change bySilence(
      Rule rule, Health station, @Nullable Long since, long now, Outage outage) {
    if (station.unreadable()) {
      return null;
    }
    long age = now - station.lastMicros();
    long lasting = MICROSECONDS.convert(rule.lasting());
    if (!isArchive(rule, station, now)) {
      watched.add(station.station());
    }
    boolean silent = isSilent(rule, station, now);
    if (since == null) {
      return silent && watched.contains(station.station()) && !outage.excuses(rule, station, now)
          ? change(true, station, 0, station.lastMicros(), "silent for " + MessageText.span(age))
          : null;
    }
    if (silent || station.lastMicros() <= since) {
      return null;
    }
    // A feed that always lags has no current row. Unlike a backfill, it keeps the silence away.
    long delay =
        isCurrent(age, station) ? 0 : Math.max(lasting, silentWithin(station.intervalMicros()));
    return change(false, station, delay, since, "reporting again");
  }

  /** A further event fires again, although the alert has not resolved. */
  private static @Nullable Change byFindings(
      Rule rule, Health station, @Nullable Long since, long now) {
    List<String> findings = station.findings();
    if (findings == null || isSilent(station, now)) {
      return null;
    }
    if (findings.isEmpty()) {
      return since == null ? null : change(false, station, 0, now, "no current findings");
    }
    long noticed = station.noticedMicros();
    return since != null && noticed <= since
        ? null
        : change(
            true,
            station,
            MICROSECONDS.convert(rule.lasting()),
            noticed == 0 ? now : noticed,
            String.join("; ", findings));
  }

  static boolean isSilent(Health station, long at) {
    return !station.unreadable()
        && State.of(at - station.lastMicros(), station.intervalMicros(), false) == State.SILENT;
  }

  /** Whether a station is silent as a rule defines it, should no further row arrive. */
  static boolean isSilent(Rule rule, Health station, long at) {
    return rule.lasting().isZero()
        ? isSilent(station, at)
        : at - station.lastMicros()
            > Math.max(MICROSECONDS.convert(rule.lasting()), 2 * station.intervalMicros());
  }

  static boolean isArchive(Rule rule, Health station, long now) {
    return now - station.lastMicros() > archiveAge(rule);
  }

  static long archiveAge(Rule rule) {
    return Math.max(ARCHIVE_AGE, MICROSECONDS.convert(rule.lasting()) + DAYS.toMicros(1));
  }

  static boolean isCurrent(long age, Health station) {
    return age <= CURRENT_MAX && State.of(age, station.intervalMicros(), false) != State.SILENT;
  }

  /** An age at which a station is silent, and less than twice the least such age. */
  private static long silentWithin(long interval) {
    long age = MINUTES.toMicros(65);
    while (State.of(age, interval, false) != State.SILENT) {
      age *= 2;
    }
    return age;
  }

  /** How far back the rows reach that can decide a condition; 0 if the station has none. */
  static long lookBack(Rule rule, Health station, Progress progress, long now) {
    if (!isCurrent(now - station.lastRowMicros(), station)) {
      return 0;
    }
    long gap = silentWithin(Math.min(station.intervalMicros(), DAYS.toMicros(1)));
    long span =
        Math.max(MICROSECONDS.convert(rule.lasting()), MICROSECONDS.convert(rule.resolveAfter()));
    long open = gap;
    while (progress.isOpen(station, now - open, now)) {
      open *= 2;
    }
    return Math.min(open, CURRENT_MAX)
        + span
        + Math.max(gap, Math.min(MICROSECONDS.convert(rule.window()), DAYS.toMicros(1)));
  }

  private static Change change(
      boolean fires, Health station, long delay, long since, String detail) {
    return new Change(fires, delay, since, entry(station).setDetail(detail).build());
  }

  private static AlertStation.Builder entry(Health station) {
    return AlertLedger.entry(station.station(), station.lastMicros())
        .setName(station.name())
        .setZone(station.zone())
        .setCluster(station.cluster());
  }
}
