package org.mesohub.http.wire.mesonet;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.mesohub.http.wire.Params;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ValueMark;

/**
 * What a request says of values that fail a check.
 *
 * @param applied checks that count
 * @param told whether it is told which ones a value failed
 */
public record Checks(Set<Check> applied, Failed failed, boolean told) {
  /** Checks that there are. */
  enum Check {
    RANGE(1, "1", "sl_range_check", "SynopticLabs Range Check", "1", "SynopticLabs"),
    SOURCE(2, "1001", "source_check", "Checks by the source of the data", "1001", "Source"),
    BAD(4, "1002", "flagged_bad", "Flagged as bad", "1002", "Mesohub"),
    /** Only marks a value. */
    SUSPECT(8, "1003", "flagged_suspect", "Flagged as suspect", "1002", "Mesohub");

    /** The flags of people, which apply with any other check. */
    static final Set<Check> MANUAL = Set.of(BAD, SUSPECT);

    /** Whether some bits have a check that fails a value. */
    static boolean fails(int bits) {
      return (bits & ~SUSPECT.bit) != 0;
    }

    /** Its word in a {@link ValueMark}. */
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Its place among the bits that say what a value failed. */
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

  static Checks parse(Params params) {
    Failed failed =
        switch (params.choice("qc_remove_data", "on", "off", "mark")) {
          case "off" -> Failed.VALUE;
          case "mark" -> Failed.FALSE;
          default -> Failed.MISSING;
        };
    boolean told = params.isOn(params.has("qc_flags") ? "qc_flags" : "qc");
    var applied = EnumSet.copyOf(Check.MANUAL);
    for (String name : params.has("qc_checks") ? params.list("qc_checks") : List.of("synoptic")) {
      applied.addAll(named(name.toLowerCase(Locale.ROOT)));
    }
    return !params.has("qc") || params.isOn("qc")
        ? new Checks(applied, failed, told)
        : new Checks(Set.of(), Failed.VALUE, false);
  }

  private static Set<Check> named(String name) {
    return switch (name) {
      case "all" -> EnumSet.allOf(Check.class);
      case "sl_range_check", "synopticlabs", "synoptic" -> Set.of(Check.RANGE);
      case "source_check", "madis" -> Set.of(Check.SOURCE);
      case "flagged_bad", "flagged_suspect" -> Check.MANUAL;
      default ->
          throw new InvalidQueryException(
              "qc_checks: unsupported check '"
                  + name
                  + "'; supported checks are sl_range_check (or synoptic), source_check (or"
                  + " madis) and all");
    };
  }

  /** The bits of the checks whose failures are left out of computations. */
  int removedBits() {
    return failed == Failed.VALUE
        ? 0
        : applied.stream().mapToInt(check -> check.bit).filter(Check::fails).sum();
  }

  /** Whether values that cannot be are left out. */
  boolean removeImpossible() {
    return failed == Failed.MISSING && applied.contains(Check.RANGE);
  }

  /** Whether values that are flagged as bad are left out. */
  boolean removeBad() {
    return failed == Failed.MISSING && applied.contains(Check.BAD);
  }

  /** Whether values that their source rejects are left out. */
  boolean removeRejected() {
    return failed == Failed.MISSING && applied.contains(Check.SOURCE);
  }

  /** The checks of a search for the latest good value: a query removes by all checks or none. */
  Checks forLatestValues() {
    return removeRejected() ? new Checks(EnumSet.allOf(Check.class), failed, told) : this;
  }

  /** What to ask of a query. */
  Quality quality() {
    return applied.isEmpty() || (failed == Failed.VALUE && !told) ? Quality.KEEP : Quality.MARK;
  }
}
