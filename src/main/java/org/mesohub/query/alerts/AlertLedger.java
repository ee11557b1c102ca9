package org.mesohub.query.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.AlertMessage;
import org.mesohub.proto.internal.v1.AlertProgress;
import org.mesohub.proto.internal.v1.AlertState;
import org.mesohub.proto.internal.v1.AlertStation;
import org.mesohub.support.hash.Sha256;

/**
 * The replicated state of one rule, as {@link AlertState} describes it. Immutable.
 *
 * @param firing the start of each station's alert, in microseconds
 */
record AlertLedger(
    String subject,
    long sequence,
    SortedMap<StationKey, Long> firing,
    List<AlertMessage> outbox,
    AlertProgress progress) {
  static final AlertLedger EMPTY =
      new AlertLedger(
          "", 0, Collections.emptySortedMap(), List.of(), AlertProgress.getDefaultInstance());

  /** Stations that one message lists. */
  static final int LISTED_MAX = 5_000;

  /** A copy of {@link #firing} without the peers. */
  Map<StationKey, Long> firingStations() {
    var stations = new HashMap<>(firing);
    stations.keySet().removeIf(PeerOutages::isPeer);
    return stations;
  }

  AlertLedger withFiring(SortedMap<StationKey, Long> other) {
    return new AlertLedger(subject, sequence, other, outbox, progress);
  }

  AlertLedger withOutbox(List<AlertMessage> other) {
    return new AlertLedger(subject, sequence, firing, other, progress);
  }

  AlertLedger withProgress(AlertProgress other) {
    return new AlertLedger(subject, sequence, firing, outbox, other);
  }

  /** With one more message, which gets its id and its stations. */
  AlertLedger adding(String cluster, AlertMessage.Builder message, List<AlertStation> stations) {
    var longer = new ArrayList<>(outbox);
    longer.add(
        message
            .setId(
                hash(
                    "%s %s %d %d"
                        .formatted(cluster, message.getAlert(), sequence, message.getTimeUs())
                        .getBytes(UTF_8)))
            .setCount(stations.size())
            .addAllStations(stations.subList(0, Math.min(stations.size(), LISTED_MAX)))
            .build());
    return new AlertLedger(subject, sequence + 1, firing, longer, progress);
  }

  static String hash(byte[] bytes) {
    return HexFormat.of().formatHex(Sha256.newDigest().digest(bytes), 0, 16);
  }

  static AlertStation.Builder entry(StationKey key, long timeMicros) {
    return AlertStation.newBuilder()
        .setNetwork(key.network())
        .setStation(key.station())
        .setTimeUs(timeMicros);
  }

  AlertState toProto() {
    var state =
        AlertState.newBuilder().setSubject(subject).setSequence(sequence).addAllOutbox(outbox);
    firing.forEach((key, since) -> state.addFiring(entry(key, since)));
    return state.setProgress(progress).build();
  }

  static AlertLedger of(AlertState state) {
    var firing = new TreeMap<StationKey, Long>();
    for (AlertStation one : state.getFiringList()) {
      firing.put(new StationKey(one.getNetwork(), one.getStation()), one.getTimeUs());
    }
    return new AlertLedger(
        state.getSubject(),
        state.getSequence(),
        firing,
        state.getOutboxList(),
        state.getProgress());
  }
}
