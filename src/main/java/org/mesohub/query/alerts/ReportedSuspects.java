package org.mesohub.query.alerts;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.AlertProgress;
import org.mesohub.weather.overview.Health;

/**
 * The variables that each firing {@code suspect} alert has reported. The start of an event does not
 * show whether it is new: a blocked gauge is found days after it began.
 */
final class ReportedSuspects {
  private final Map<StationKey, Set<String>> variables = new TreeMap<>();

  ReportedSuspects(AlertLedger ledger, UnaryOperator<StationKey> currentId) {
    for (var one : ledger.progress().getSuspectsList()) {
      var key = new StationKey(one.getNetwork(), one.getStation());
      variables.put(currentId.apply(key), new TreeSet<>(one.getDetail().lines().toList()));
    }
    variables.keySet().retainAll(ledger.firing().keySet());
  }

  boolean hasFurther(Health station) {
    Set<String> reported = variables.get(station.station());
    return reported != null && !reported.containsAll(station.suspectVariables());
  }

  void add(Health station) {
    variables
        .computeIfAbsent(station.station(), key -> new TreeSet<>())
        .addAll(station.suspectVariables());
  }

  AlertProgress toProto() {
    var stored = AlertProgress.newBuilder();
    variables.forEach((key, ids) ->
        stored.addSuspects(AlertLedger.entry(key, 0).setDetail(String.join("\n", ids))));
    return stored.build();
  }
}
