package org.mesohub.observation.station;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;

class NamedStationsTest {
  private static final StationKey OLD = new StationKey("net", "OLD");
  private static final StationKey NEW = new StationKey("net", "NEW");

  private static NamedStations named(String... selectors) {
    return NamedStations.of(Stream.of(selectors).map(StationSelector::parse).toList());
  }

  @Test
  void a_selector_names_an_id_in_its_network_or_in_any() {
    assertThat(named().includes(OLD)).isTrue();
    assertThat(named("OLD").includes(OLD)).isTrue();
    assertThat(named("net/OLD").includes(OLD)).isTrue();
    assertThat(named("other/OLD", "NEW").includes(OLD)).isFalse();
  }

  @Test
  void a_former_id_names_a_station_by_its_edits_or_its_history() {
    List<Edit> rename = List.of(new Edit(OLD, TimeRange.ALL, new Change.Rename("NEW"), ""));
    RecordHistory history = new Renames(rename).withIds(NEW, RecordHistory.NONE);
    assertThat(named("OLD").includes(NEW)).isFalse();
    assertThat(named("OLD").under(rename).includes(NEW)).isTrue();
    assertThat(named("OLD").includes(NEW, history)).isTrue();
    assertThat(named("other/OLD").includes(NEW, history)).isFalse();
  }
}
