package org.mesohub.http.wire.mesonet;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.http.wire.Params;
import org.mesohub.observation.notice.Notice;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ValueMark;

/**
 * What a request says of values that fail a check.
 *
 * @param applied checks that count
 * @param omitted requested checks that the service cannot apply
 * @param told whether it is told which ones a value failed
 */
public record Checks(Set<Check> applied, Set<Check> omitted, Failed failed, boolean told) {
  static final Checks NONE = new Checks(Set.of(), Set.of(), Failed.VALUE, false);

  /** What the words of {@code qc_checks} mean, in every service. */
  private static final Map<String, Set<Check>> WORDS = new TreeMap<>();

  static {
    Stream.of(Check.values()).forEach(check -> WORDS.put(check.shortName, Set.of(check)));
    Stream.of("basic", "synoptic", "synopticlabs")
        .forEach(word -> WORDS.put(word, EnumSet.range(Check.RANGE, Check.RATE)));
    Stream.of("madis", "mesowest").forEach(word -> WORDS.put(word, Set.of(Check.SOURCE)));
    WORDS.put("all", EnumSet.range(Check.RANGE, Check.SOURCE));
  }

  /** Checks that there are. */
  enum Check {
    RANGE(1, "1", "sl_range_check", "SynopticLabs Range Check", "1", "SynopticLabs"),
    PERSISTENCE(0, "3", "sl_pers_check", "Temporal Persistence Check", "1002", "Mesohub"),
    RATE(0, "81", "sl_rate_check", "Rate of Change Check", "1002", "Mesohub"),
    SOURCE(2, "1001", "source_check", "Checks by the source of the data", "1001", "Source"),
    BAD(4, "1002", "flagged_bad", "Flagged as bad", "1002", "Mesohub"),
    /** Only marks a value. */
    SUSPECT(8, "1003", "flagged_suspect", "Flagged as suspect", "1002", "Mesohub");

    /** The flags of people, which apply with any other check. */
    static final Set<Check> MANUAL = Set.of(BAD, SUSPECT);

    /** Those that judge each value by itself; the others need a series. */
    static final List<Check> OF_VALUES = List.of(RANGE, SOURCE, BAD, SUSPECT);

    /** Whether some bits have a check that fails a value. */
    static boolean fails(int bits) {
      return (bits & ~SUSPECT.bit) != 0;
    }

    /** Its word in a {@link ValueMark}. */
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Its place among the bits that say what a value failed; 0 unless {@link #OF_VALUES}. */
    final int bit;

    final String id;
    final String shortName;
    final String longName;
    final String sourceId;
    final String sourceName;

    Check(
        int bit, String id, String shortName, String longName, String sourceId, String sourceName) {
      this.bit = bit;
      this.id = id;
      this.shortName = shortName;
      this.longName = longName;
      this.sourceId = sourceId;
      this.sourceName = sourceName;
    }
  }

  /** What stands where a value failed. */
  enum Failed {
    MISSING,
    FALSE,
    VALUE
  }

  /**
   * @param reviewed whether the service gives the reviewed record by default, and what was stored
   *     with {@code raw}; otherwise its default is Synoptic's range check
   */
  static Checks parse(Params params, boolean reviewed) {
    Failed failed =
        switch (params.choice("qc_remove_data", "on", "off", "mark")) {
          case "off" -> Failed.VALUE;
          case "mark" -> Failed.FALSE;
          default -> Failed.MISSING;
        };
    boolean told = params.isOn(params.has("qc_flags") ? "qc_flags" : "qc");
    boolean byDefault = !reviewed || Quality.byDefault(params.isSet("raw")) != Quality.KEEP;
    Set<Check> applied =
        reviewed
            ? named(params, Check.RANGE.shortName, Check.SOURCE.shortName)
            : named(params, Check.RANGE.shortName);
    if (!(params.has("qc") ? params.isOn("qc") : byDefault || params.has("qc_checks"))) {
      return NONE;
    }
    var omitted = EnumSet.copyOf(applied);
    Check.OF_VALUES.forEach(omitted::remove);
    applied.removeAll(omitted);
    applied.addAll(Check.MANUAL);
    return new Checks(applied, omitted, failed, told);
  }

  /** The checks that {@code qc_checks} names, or else some words. */
  static Set<Check> named(Params params, String... defaults) {
    var checks = EnumSet.noneOf(Check.class);
    for (String word : params.has("qc_checks") ? params.list("qc_checks") : List.of(defaults)) {
      Set<Check> meant = WORDS.get(Choice.fold(word));
      if (meant == null) {
        throw new InvalidQueryException(
            "qc_checks: '%s' is not one of %s".formatted(word, String.join(", ", WORDS.keySet())));
      }
      checks.addAll(meant);
    }
    return checks;
  }

  /** Names the omitted checks, if there are any. */
  Optional<Notice> notice() {
    String names =
        omitted.stream().map(check -> check.shortName).collect(Collectors.joining(" and "));
    return omitted.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Notice.note(
                "qc_checks: this service does not apply %s; qcsegments lists the values that fail"
                    .formatted(names)));
  }

  /** The bits of the checks whose failures are left out of computations. */
  int removedBits() {
    return failed == Failed.VALUE
        ? 0
        : applied.stream().mapToInt(check -> check.bit).filter(Check::fails).sum();
  }

  /** Whether values that are flagged as bad are left out. */
  boolean removeBad() {
    return failed == Failed.MISSING && applied.contains(Check.BAD);
  }

  /** Whether values that fail an automatic check are left out. */
  boolean removesValues() {
    return failed == Failed.MISSING && !Check.MANUAL.containsAll(applied);
  }

  /** The checks of a read that removes values itself, which it does by all checks or none. */
  Checks reviewed() {
    return removesValues()
        ? new Checks(EnumSet.copyOf(Check.OF_VALUES), omitted, failed, told)
        : this;
  }

  /** What to ask of a query. */
  Quality quality() {
    return applied.isEmpty() || (failed == Failed.VALUE && !told) ? Quality.KEEP : Quality.MARK;
  }
}
