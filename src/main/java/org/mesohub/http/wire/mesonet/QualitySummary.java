package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;
import org.mesohub.http.wire.mesonet.Checks.Check;

/** Counts values that failed a check, for {@code QC_SUMMARY}. */
final class QualitySummary {
  private final Checks checks;
  private final Set<Check> failed = EnumSet.noneOf(Check.class);
  private long observations;
  private long flagged;

  QualitySummary(Checks checks) {
    this.checks = checks;
  }

  void add(StationColumns series) {
    for (int sensor = 0; sensor < series.sensors.size(); sensor++) {
      if (!series.isFlagged(sensor)) {
        observations += count(series.states[sensor], series.rows);
        continue;
      }
      for (int row = 0; row < series.rows; row++) {
        int failures = series.failures(sensor, row);
        observations += failures != 0 || series.states[sensor][row] >= 0 ? 1 : 0;
        if (failures != 0) {
          flagged++;
          for (Check check : checks.applied()) {
            if ((failures & check.bit) != 0) {
              failed.add(check);
            }
          }
        }
      }
    }
  }

  /** Counts values of which only the numbers are known. */
  void add(long used, long removed) {
    observations += used + removed;
    flagged += removed;
  }

  private static int count(byte[] states, int rows) {
    int present = 0;
    for (int row = 0; row < rows; row++) {
      present += states[row] >= 0 ? 1 : 0;
    }
    return present;
  }

  void write(JsonGenerator json) throws IOException {
    json.writeObjectFieldStart("QC_SUMMARY");
    json.writeObjectField(
        "QC_CHECKS_APPLIED",
        checks.applied().stream()
            .filter(check -> !Check.MANUAL.contains(check) || failed.contains(check))
            .sorted()
            .map(check -> check.shortName)
            .toList());
    json.writeNumberField("TOTAL_OBSERVATIONS_FLAGGED", flagged);
    json.writeNumberField(
        "PERCENT_OF_TOTAL_OBSERVATIONS_FLAGGED",
        Math.round(10_000.0 * flagged / Math.max(1, observations)) / 100.0);
    if (checks.told() && !failed.isEmpty()) {
      names(json, "QC_NAMES", failed, check -> check.longName);
      names(json, "QC_SHORTNAMES", failed, check -> check.shortName);
      names(json, "QC_SOURCENAMES", failed, check -> check.sourceName);
    }
    json.writeEndObject();
  }

  /** Writes a member that has a name for the id of each check. */
  static void names(
      JsonGenerator json, String member, Collection<Check> checks, Function<Check, String> name)
      throws IOException {
    json.writeObjectFieldStart(member);
    for (Check check : checks) {
      json.writeStringField(check.id, name.apply(check));
    }
    json.writeEndObject();
  }
}
