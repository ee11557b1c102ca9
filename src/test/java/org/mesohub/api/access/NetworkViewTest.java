package org.mesohub.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi.ListedPlace;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Dismissal;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.Stamp;

class NetworkViewTest {
  private static StationInfo withNote(String network) {
    var key = new StationKey(network, "ROOF");
    Edit note =
        new Edit(key, TimeRange.ALL, new Change.Note("mowed at " + network), "gate code")
            .stamped(new Stamp("b", "", 1, 1, "alice", ""), 0);
    return new StationInfo(
        key,
        Description.NONE,
        0,
        0,
        0,
        "",
        List.of(),
        List.of(),
        ListedPlace.NONE,
        RecordHistory.NONE.with(note));
  }

  @Test
  void anonymousReadersSeeNeitherNotesNorRestrictedNetworks() {
    List<StationInfo> all = List.of(withNote("open"), withNote("closed"));
    var anonymous = new NetworkView(NetworkScope.PUBLIC, new TreeSet<>(Set.of("closed")));

    assertThat(DisclosedNode.stations(anonymous.stations(all), anonymous.disclosures()).toString())
        .contains("open")
        .doesNotContain("mowed", "closed", "alice", "gate code");
    assertThat(NetworkView.ALL.stations(all)).isSameAs(all);
  }

  @Test
  void aVisitorSeesNeitherIndoorSensorsNorDismissedAlerts() {
    var key = new StationKey("home", "ROOF");
    var since = new TimeRange(5, TimeRange.TIME_END_MICROS);
    var spike = new Dismissal(List.of("spike"), List.of("air_temperature"), "");
    RecordHistory outdoor =
        RecordHistory.NONE
            .with(new Edit(key, TimeRange.ALL, new Change.Sensor("wind_speed", "2", "", ""), ""))
            .with(new Edit(key, since, spike.note(), ""));
    RecordHistory withSensor =
        outdoor.with(new Edit(key, since, new Change.Sensor("indoor_humidity", "1", "", ""), ""));
    var alert = new Dismissal(List.of(), List.of(), "frost");
    RecordHistory all =
        withSensor.with(
            new Edit(key, since, alert.note(), "").stamped(new Stamp("b", "", 1, 1, "", ""), 0));
    Disclosure visitor = NetworkView.of(NetworkScope.PUBLIC, null).disclosures().of("home");

    assertThat(all.notes()).hasSize(2);
    assertThat(visitor.history(all)).isEqualTo(outdoor);
    assertThat(visitor.withIndoor(true).history(all)).isEqualTo(withSensor);
  }
}
