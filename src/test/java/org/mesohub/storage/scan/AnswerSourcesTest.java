package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.AnswerSources.Licensed;
import org.mesohub.storage.segment.Origin;

class AnswerSourcesTest {
  private static final List<Origin> TWO =
      List.of(Origin.local("feed", "CC0-1.0"), Origin.local("file", "CC-BY-4.0"));

  private final AnswerSources sources = new AnswerSources();

  /** A row of each network. */
  private static AnswerBatch batch(
      List<String> networks, List<Origin> origins, int @Nullable [] origin) {
    int rows = networks.size();
    var stations = networks.stream().map(network -> new StationKey(network, "A")).toList();
    return new AnswerBatch(
        new ObservationBatch(
            rows, stations, IntStream.range(0, rows).toArray(), new long[rows], List.of()),
        null,
        origins,
        origin);
  }

  @Test
  void tells_the_networks_of_each_licence() {
    sources.add(batch(List.of("1", "2", "3"), TWO, new int[] {1, 0, 1}));
    sources.add(batch(List.of("4"), TWO, new int[] {0}));
    assertThat(sources.licences())
        .containsExactly(
            new Licensed("", "CC-BY-4.0", List.of("1", "3")),
            new Licensed("", "CC0-1.0", List.of("2", "4")));
  }

  @Test
  void rows_whose_licence_is_not_known_are_of_none() {
    sources.add(batch(List.of("1", "2"), TWO, null));
    assertThat(sources.licences()).isEmpty();
    assertThat(sources.list()).hasSize(2);
    sources.add(batch(List.of("1", "2"), TWO.subList(0, 1), null));
    assertThat(sources.licences()).containsExactly(new Licensed("", "CC0-1.0", List.of("1", "2")));
  }

  @Test
  void says_when_there_are_more_networks_than_it_tells() {
    var many =
        new Licensed(
            "lab",
            "CC0-1.0",
            IntStream.range(0, AnswerSources.NETWORKS_MAX).mapToObj(Integer::toString).toList());
    sources.include(List.of(), List.of(many, many), false);
    assertThat(sources.hasMore()).isFalse();
    sources.add(batch(List.of("one more"), TWO, new int[] {0}));
    assertThat(sources.hasMore()).isTrue();
    var other = new AnswerSources();
    other.include(sources);
    assertThat(other.hasMore()).isTrue();
    assertThat(other.licences()).isEqualTo(sources.licences()).hasSize(1);
    assertThat(other.licences().get(0).networks()).hasSize(AnswerSources.NETWORKS_MAX);
  }
}
