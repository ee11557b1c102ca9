package org.mesohub.query.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.Stamp;
import org.mesohub.storage.catalog.StationDescription;

class DescribedStationsTest {
  private static final StationKey LOWER = new StationKey("raws", "AB1");
  private static final StationKey UPPER = new StationKey("RAWS", "AB1");
  private static final NetworkSpellings ROWS = new NetworkSpellings(List.of("RAWS"));

  private static StationDescription description(StationKey key, String name, String state) {
    return new StationDescription(
        key, Description.of("", "", "", name, state, "", "", "", ""), "list");
  }

  @Test
  void of_two_stored_spellings_the_own_one_wins_and_the_other_fills_gaps() {
    var both =
        Map.of(LOWER, description(LOWER, "Lower", "UT"), UPPER, description(UPPER, "Upper", ""));

    assertThat(
            new DescribedStations(new TreeMap<>(both), Ledger.EMPTY, Set.of()).describe(UPPER, 0))
        .extracting(StationDescription::name, StationDescription::state)
        .containsExactly("Upper", "UT");
  }

  private static Edit line(String cluster, int time, Description values) {
    var stamp = new Stamp("b" + time, cluster, time, time, "", "list");
    return new Edit(LOWER, TimeRange.ALL, Change.Describe.listed(values), "", stamp, 0);
  }

  @Test
  void a_copied_list_fills_in_the_own_lists_and_does_not_overwrite_them() {
    var base = new TreeMap<>(Map.of(LOWER, description(LOWER, "Own", "")));
    var edits =
        List.of(
            line("", 1, Description.of("40.25", "-111.25")),
            line("peer", 2, Description.of("40", "-111", "", "Theirs", "ID")),
            line("peer", 3, Description.of("41", "-112", "", "Theirs", "UT")));

    assertThat(new DescribedStations(base, new Ledger(edits), Set.of()).history(LOWER))
        .isEqualTo(RecordHistory.of(Description.of("40.25", "-111.25", "", "Own", "UT")));
  }

  private static Edit removal(String cluster, int time) {
    var stamp = new Stamp("b" + time, cluster, time, time, "", "");
    return new Edit(LOWER, TimeRange.ALL, new Change.Remove(), "", stamp, 0);
  }

  private static DescribedStations edited(Edit... edits) {
    return new DescribedStations(new TreeMap<>(), new Ledger(List.of(edits)), Set.of());
  }

  @Test
  void a_copied_removal_leaves_the_own_records() {
    Description own = Description.of("40.25", "-111.25");
    Edit theirs = line("peer", 2, Description.of("", "", "", "Theirs", "ID"));

    DescribedStations both = edited(line("", 1, own), theirs, removal("peer", 3));
    assertThat(both.history(LOWER)).isEqualTo(RecordHistory.of(own));
    assertThat(both.keys()).containsExactly(LOWER);
    assertThat(edited(theirs, removal("peer", 3)).keys()).isEmpty();
    assertThat(edited(line("", 1, own), theirs, removal("", 3)).keys()).isEmpty();
    assertThat(edited(line("", 1, own), removal("", 2), removal("peer", 3)).keys()).isEmpty();
  }

  @Test
  void a_copied_removal_leaves_the_own_list_of_an_early_release() {
    var base = new TreeMap<>(Map.of(LOWER, description(LOWER, "Own", "")));
    var edits = List.of(line("peer", 1, Description.of("40", "-111")), removal("peer", 2));
    var described = new DescribedStations(base, new Ledger(edits), Set.of());

    assertThat(described.history(LOWER))
        .isEqualTo(RecordHistory.of(Description.of("", "", "", "Own", "")));
    assertThat(described.keys()).containsExactly(LOWER);
  }

  @Test
  void a_description_under_a_sharing_policy_appears_under_no_other_spelling() {
    var listed = new TreeMap<>(Map.of(LOWER, description(LOWER, "Private", "UT")));
    DescribedStations described = new DescribedStations(listed, Ledger.EMPTY, Set.of("raws"));

    assertThat(described.history(UPPER)).isEqualTo(RecordHistory.NONE);
    assertThat(described.matches("raws", ROWS)).isEmpty();
    assertThat(described.listedAs(LOWER, ROWS)).isEqualTo(LOWER);
    assertThat(
            new DescribedStations(listed, Ledger.EMPTY, Set.of("RAWS")).describe(UPPER, 0).name())
        .isEqualTo("Private");
  }
}
