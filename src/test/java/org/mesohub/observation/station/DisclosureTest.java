package org.mesohub.observation.station;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.observation.station.DisclosureOracle.INDOOR;
import static org.mesohub.observation.station.DisclosureOracle.PRIVATE;
import static org.mesohub.observation.station.DisclosureOracle.UNKNOWN;
import static org.mesohub.observation.station.DisclosureOracle.WEATHER;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.check.Check;

class DisclosureTest {
  private static final List<String> VARIABLES =
      Stream.of(WEATHER, INDOOR, UNKNOWN, PRIVATE).flatMap(List::stream).toList();
  private static final List<String> ATTRIBUTES = List.of("interval", "phone", "mast");
  private static final StationKey KEY = new StationKey("net", "A");

  private static String one(Random random, List<String> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static Set<String> some(Random random, List<String> all) {
    return all.stream().filter(any -> random.nextInt(3) == 0).collect(Collectors.toSet());
  }

  private static String two(Random random, List<String> all) {
    return one(random, all) + (random.nextBoolean() ? "" : "," + one(random, all));
  }

  private static Change change(Random random) {
    var attributes = new HashMap<String, String>();
    some(random, ATTRIBUTES).forEach(name -> attributes.put(name, "v"));
    return switch (random.nextInt(7)) {
      case 0 -> new Change.Describe(Description.of("1"), Set.of(), Map.of(), attributes, false);
      case 1 -> new Change.Sensor(one(random, VARIABLES), "2", "", "");
      case 2 ->
          new Change.Flag(
              random.nextInt(5) == 0 ? "all" : one(random, VARIABLES) + "#1", Change.Grade.BAD);
      case 3 -> new Change.Withdraw("other");
      case 4 ->
          new Change.Note(
              one(random, List.of("gate 1234", "[maintenance]", "[maintenance] key 7")));
      default ->
          new Change.Note(
              "[dismissed] %s %s"
                  .formatted(
                      two(random, List.of("spike", "range", "alert", "code1234")),
                      two(random, VARIABLES)));
    };
  }

  private static Optional<Change> expected(
      DisclosureOracle oracle, Change change, boolean isPublic) {
    if (change instanceof Change.Describe all) {
      var kept = new HashMap<>(all.attributes());
      kept.keySet().removeIf(name -> !oracle.showsAttribute(name));
      return Optional.of(new Change.Describe(all.values(), Set.of(), Map.of(), kept, false));
    }
    if (change instanceof Change.Note note) {
      return Optional.of(oracle.note(note.text(), isPublic))
          .filter(text -> !text.isEmpty())
          .map(Change.Note::new);
    }
    boolean isShown =
        change instanceof Change.Sensor sensor
            ? oracle.showsVariable(sensor.variable())
            : !(change instanceof Change.Flag flag)
                || oracle.showsRule(flag.variable().replace("#1", ""));
    return isShown ? Optional.of(change) : Optional.empty();
  }

  @Test
  void edits_and_histories_show_what_the_oracle_shows() {
    for (int seed = 0; seed < Seeds.count(200, 600); seed++) {
      var random = new Random(seed);
      var oracle =
          new DisclosureOracle(
              random.nextBoolean(),
              some(random, VARIABLES),
              some(random, WEATHER),
              some(random, ATTRIBUTES));
      var disclosure =
          new Disclosure(
              false, oracle.indoor(), oracle.shown(), oracle.withheld(), oracle.chosen());
      for (String variable : VARIABLES) {
        assertThat(List.of(disclosure.shows(variable), disclosure.shows(variable + "_qc")))
            .as("seed %d, %s", seed, variable)
            .containsOnly(oracle.showsVariable(variable));
      }
      var all = new ArrayList<Edit>();
      var shown = new ArrayList<Edit>();
      for (int i = 1; i <= 12; i++) {
        int index = i;
        Change change = change(random);
        boolean isPublic = random.nextBoolean();
        var period = new TimeRange(i, i + 100);
        var edit =
            new Edit(KEY, period, change, "why", new Stamp("b", "", 3, 4, "ann", ""), i, isPublic);
        String reason = DisclosureOracle.reason("why", isPublic, change instanceof Change.Rule);
        Optional<Edit> expected =
            expected(oracle, change, isPublic)
                .map(kept ->
                    new Edit(
                        KEY,
                        period,
                        kept,
                        reason,
                        new Stamp("b", "", 3, 4, "", ""),
                        index,
                        isPublic));
        assertThat(disclosure.edit(edit)).as("seed %d, %s", seed, edit).isEqualTo(expected);
        assertThat(expected.flatMap(disclosure::edit))
            .as("twice, seed %d", seed)
            .isEqualTo(expected);
        assertThat(Disclosure.WHOLE.edit(edit)).contains(edit);
        all.add(edit);
        expected.ifPresent(shown::add);
      }
      assertThat(disclosure.history(RecordHistory.NONE.withAll(all)))
          .as("seed %d", seed)
          .isEqualTo(RecordHistory.NONE.withAll(shown));
    }
  }

  @Test
  void a_dismissal_knows_every_check() {
    assertThat(Stream.of(Check.values()).map(Check::toString)).hasSameElementsAs(Dismissal.CHECKS);
  }

  @Test
  void copies_of_an_edit_keep_its_mark() {
    var flag = new Change.Flag("all", Change.Grade.BAD);
    Edit edit =
        new Edit(KEY, TimeRange.ALL, flag, "ice")
            .marked(true)
            .stamped(new Stamp("b", "", 1, 1, "", ""), 0);

    assertThat(new EditInterner().intern(edit).of(KEY).with(flag).isPublic()).isTrue();
    assertThat(new Endings(any -> true, 5, "repaired", false).plan(List.of(edit)))
        .map(Edit::isPublic)
        .containsExactly(false, true);
  }
}
