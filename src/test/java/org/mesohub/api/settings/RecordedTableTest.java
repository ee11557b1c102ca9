package org.mesohub.api.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.format.SensorRecord;
import org.mesohub.proto.internal.v1.StoredSensors;
import org.mesohub.proto.v1.RememberedAnswer;

class RecordedTableTest {
  private static RecordedTable byPosition(String profile) {
    var stored = StoredSensors.newBuilder().setProfile(profile);
    StoredSensors.Entry.Builder entry =
        stored.addEntriesBuilder().addStations("A").putSettings("#factor $2", "=june.txt");
    for (String position : List.of("$2", "$3", "$4")) {
      entry.addSensorsBuilder().setHeading(position);
    }
    RememberedAnswer answer =
        RememberedAnswer.newBuilder()
            .addAllHeadings(List.of("Time", "Rain", "Soil", "Soil"))
            .build();
    return new RecordedTable(answer, stored.build(), id -> id);
  }

  @Test
  void positionsInAProfilesTableBecomeHeadingsUnlessThoseRepeat() {
    RecordedTable table = byPosition("weatherlink-us");

    assertThat(table.sensors(List.of("A")))
        .extracting(SensorRecord::heading)
        .containsExactly("Rain", "$3", "$4");
    assertThat(table.hadOwnFactor("A", "Rain", "june.txt")).isTrue();
  }

  @Test
  void positionsInOtherTablesStay() {
    assertThat(byPosition("").sensors(List.of("A")))
        .extracting(SensorRecord::heading)
        .containsExactly("$2", "$3", "$4");
  }
}
