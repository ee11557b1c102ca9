package org.mesohub.input.ingest.session;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.mesohub.api.Answering;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOutcome;
import org.mesohub.format.Answers;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnLabels;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/**
 * Warns if a network has a table's quantities in other columns, which the put leaves as they are.
 */
record EarlierColumns(Set<String> networks, Set<Column> columns, Set<Column> former) {
  static final EarlierColumns NONE = new EarlierColumns(Set.of(), Set.of(), Set.of());

  private static final Set<String> COUNTERS =
      Set.of(
          PlainNames.SINCE_0000_UTC, PlainNames.SINCE_LOCAL_MIDNIGHT, "precipitation_gauge_total");

  static EarlierColumns of(PutRows rows, Answering answering) {
    boolean isAnswered = answering.mode() == Answers.Mode.ACCEPT || !answering.given().isEmpty();
    return new EarlierColumns(
        rows.networks(),
        rows.columns(),
        isAnswered ? rows.withdrawals().moves().keySet() : Set.of());
  }

  /** The columns to look up, each with its warning. */
  Map<Column, Notice> suspects(PutOutcome outcome) {
    var suspects = new LinkedHashMap<Column, Notice>();
    for (Column own : outcome.stored() > 0 ? former : Set.<Column>of()) {
      suspects.put(
          own,
          PutCode.EARLIER_ROWS_UNDER_OWN_NAME.of(new Argument.Variable(ColumnLabels.write(own))));
    }
    boolean changesRows =
        outcome.corrected() > 0
            || outcome.findings().notices().contains(PutCode.ROWS_EXTENDED.of());
    for (Column column : columns) {
      if (changesRows && COUNTERS.contains(column.variable())) {
        suspects.put(
            column.withVariable(PlainNames.PRECIPITATION), PutCode.COUNTER_BESIDE_AMOUNTS.of());
      }
    }
    suspects.keySet().removeAll(columns);
    return suspects;
  }

  /** Blocks. */
  PutOutcome addTo(PutOutcome outcome, Answers answers) {
    PutFindings findings = outcome.findings();
    for (Map.Entry<Column, Notice> suspect : suspects(outcome).entrySet()) {
      if (networks.stream().anyMatch(network -> answers.isStored(network, suspect.getKey()))) {
        findings = findings.with(suspect.getValue());
      }
    }
    return outcome.with(findings);
  }
}
