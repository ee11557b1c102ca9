package org.mesohub.overview;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/**
 * A station with its findings at an instant.
 *
 * @param findings the open ones; null without rows, and before the first check
 * @param unchecked whether its check is missing or outdated
 */
@Internal(shared = true)
public record Report(
    Status status,
    State state,
    long intervalMicros,
    @Nullable List<String> findings,
    boolean unchecked) {
  /**
   * @param checked null before the first check
   * @param networks those that the caller may read
   */
  public static Report of(
      Status status, @Nullable Checked checked, Predicate<String> networks, long nowMicros) {
    long interval = status.intervalMicros(nowMicros);
    if (!status.hasRows()) {
      return new Report(status, State.SILENT, interval, null, false);
    }
    boolean applies = Checked.appliesTo(status, nowMicros);
    List<String> findings =
        !applies ? List.of() : checked == null ? null : checked.open(status, networks);
    return new Report(
        status,
        State.of(
            nowMicros - status.lastMicros(), interval, findings != null && !findings.isEmpty()),
        interval,
        findings,
        applies && (checked == null || checked.isOutdatedFor(status)));
  }

  /** Only for a station with rows. */
  public Health health() {
    return new Health(
        status.key(), status.listing().name(), status.lastMicros(), intervalMicros, findings);
  }
}
