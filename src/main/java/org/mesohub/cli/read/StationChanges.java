package org.mesohub.cli.read;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.storage.catalog.EditCodec;

/** Names the stations whose history one line of a listing does not show. */
final class StationChanges {
  private static final int NAMED_MAX = 3;

  private final List<String> moved = new ArrayList<>();
  private final List<String> renamed = new ArrayList<>();
  private final List<String> retired = new ArrayList<>();

  void add(StationInfo station) {
    if (!station.hasHistory()) {
      return;
    }
    RecordHistory history = EditCodec.read(station.getHistory());
    String id = station.getStation().getNetwork() + "/" + station.getStation().getId();
    long sites =
        history.periods().stream()
            .filter(Period::hasPosition)
            .map(period -> Description.NONE.withPositionOf(period.description()))
            .distinct()
            .count();
    if (sites > 1) {
      moved.add(id);
    }
    if (!history.formerIds().isEmpty()) {
      renamed.add(id + " (formerly " + String.join(", ", history.formerIds()) + ")");
    }
    if (history.varies(Field.STATUS) && station.getStatus().equals("INACTIVE")) {
      retired.add(id);
    }
  }

  List<String> notices() {
    return Stream.of(
            notice("moved, and listed at the current position: ", moved),
            notice("renamed: ", renamed),
            notice("retired: ", retired))
        .flatMap(lines -> lines)
        .toList();
  }

  private static Stream<String> notice(String lead, List<String> ids) {
    int more = ids.size() - NAMED_MAX;
    return ids.isEmpty()
        ? Stream.empty()
        : Stream.of(
            lead
                + String.join(", ", ids.subList(0, Math.min(ids.size(), NAMED_MAX)))
                + (more > 0 ? " and " + Numbers.grouped(more) + " more" : "")
                + "; see 'mesohub station show'");
  }
}
