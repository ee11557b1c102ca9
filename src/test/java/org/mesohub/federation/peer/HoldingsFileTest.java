package org.mesohub.federation.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.Listed;
import org.mesohub.api.ListedSettings;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.routing.DayFilter;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.PeerView;
import org.mesohub.federation.FederationSettings;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.ImpliedZones;
import org.mesohub.observation.station.NetworkDescription;

class HoldingsFileTest {
  private static final String FORMAT_1 =
      """
      {"format":1,"joint":["8"],"former":[],
       "holdings":{"clusters":{"lab":{"hops":0,"networks":["8"],"filterMicros":7},"far":{"hops":1,"filterMicros":0}},
                   "stations":{"8":["ROOF"]},"formerIds":{"8":[]},"days":{"8":[19844]}},
       "announced":[{"network":"8","peer":"lab","grants":["COPY"],
                     "description":{"title":"t","institution":"i","contact":"c","licence":"l","citation":"x","doi":"d","peer":""}}]}
      """;
  @TempDir Path folder;

  private PeerTracker restored(String json, Set<String> joint) throws IOException {
    Path file = folder.resolve("lab");
    try (var out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(json.getBytes(StandardCharsets.UTF_8));
    }
    var tracker =
        new PeerTracker(
            new FederationSettings.Peer(
                "lab",
                List.of(),
                FederationSettings.Dial.IN,
                null,
                null,
                true,
                null,
                null,
                false,
                joint,
                null),
            () -> 0);
    HoldingsFile.restore(file, tracker);
    return tracker;
  }

  private static PeerView view(long filterMicros, String... networks) {
    return new PeerView(
        "lab",
        new Digest(
            "lab",
            1,
            1,
            filterMicros,
            0,
            0,
            new TreeSet<>(List.of(networks)),
            DayFilter.empty(1),
            false),
        1,
        0);
  }

  @Test
  void the_first_format_is_read() throws IOException {
    PeerTracker lab = restored(FORMAT_1, Set.of("8"));
    assertThat(lab.remembered())
        .isEqualTo(
            new PeerHoldings(
                Map.of(
                    "lab",
                    new PeerHoldings.Cluster(0, Set.of("8"), 7),
                    "far",
                    new PeerHoldings.Cluster(1, null, 0)),
                Map.of("8", Set.of("ROOF")),
                Map.of("8", Set.of()),
                Map.of("8", Set.of(19_844))));
    assertThat(lab.remembered().stations().get("8").contains("roof")).isTrue();
    assertThat(lab.announced())
        .containsExactly(
            new AnnouncedNetwork(
                "8",
                "lab",
                Set.of(Grant.COPY),
                new NetworkDescription("t", "i", "c", "l", "x", "d"),
                List.of(),
                null,
                null));
  }

  @Test
  void the_zones_and_held_columns_of_stations_are_stored() throws IOException {
    var roof = new StationKey("8", "ROOF");
    var settings =
        new ListedSettings(
            Map.of(roof, new ImpliedZones("America/Denver", "")),
            Map.of(roof, Set.of(Column.decimal("air_temperature", 0, "Cel"))));
    PeerTracker lab = restored(FORMAT_1, Set.of("8"));
    assertThat(lab.listedSettings()).isEqualTo(ListedSettings.NONE);
    Path file = folder.resolve("written");

    new HoldingsFile(1, Set.of("8"), Set.of(), lab.remembered(), lab.announced(), settings)
        .write(file);
    HoldingsFile.restore(file, lab);

    assertThat(lab.listedSettings()).isEqualTo(settings);
  }

  @Test
  void another_format_or_naming_counts_as_unknown() throws IOException {
    assertThat(
            List.of(
                restored(FORMAT_1, null),
                restored(FORMAT_1, Set.of()),
                restored(FORMAT_1.replaceFirst("1", "2"), Set.of("8")),
                restored("", null)))
        .allMatch(
            lab -> lab.remembered().equals(PeerHoldings.UNKNOWN) && lab.announced().isEmpty());
  }

  @Test
  void a_changed_filter_outdates_the_days() throws IOException {
    PeerHoldings stored = restored(FORMAT_1, Set.of("8")).remembered();
    assertThat(stored.with(view(7, "8")).days()).containsOnlyKeys("8");
    assertThat(stored.with(view(9, "8", "new")).days()).isEmpty();
    assertThat(stored.with(view(9, "8", "new")).stations()).containsOnlyKeys("8");
  }

  @Test
  void a_failed_listing_changes_nothing() throws IOException {
    PeerHoldings before = restored(FORMAT_1, Set.of("8")).remembered().with(view(7, "8", "new"));
    var failed = List.of(new PeerOutcome("lab", PeerOutcome.State.TIMEOUT, 0, ""));
    assertThat(
            before.with(
                new Listed<>(List.of(), failed), new Listed<>(List.of(), failed), Set.of("8")))
        .isEqualTo(before);
  }
}
