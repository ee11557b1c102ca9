package org.mesohub.http.wire.erddap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchTextTest {
  private static Dataset dataset(String network, String... variables) {
    return new Dataset(
        "network_" + network,
        network,
        "Observations of network " + network,
        1,
        0,
        0,
        List.of(),
        Set.of(variables));
  }

  private static final List<Dataset> DATASETS =
      List.of(
          dataset("1", "air_temperature", "wind_speed"),
          dataset("8", "soil_temperature", "of_a_file"));

  @ParameterizedTest
  @CsvSource({
    "'',1 8",
    "temperature,1 8",
    "air temperature,1",
    "soil_temperature,8",
    "Soil temp,8",
    "-soil,1",
    "of_a_file,8",
    "ioos_category=meteorology,1 8",
    "wind_speed,1",
    "network_8 wind,''",
    "altitude -air_temperature,8",
    "salinity,''"
  })
  void wordsAreLookedForInWhatIsSaidOfVariablesToo(String words, String networks) {
    assertThat(SearchText.search(DATASETS, words).stream().map(Dataset::network))
        .containsExactlyElementsOf(networks.isEmpty() ? List.of() : List.of(networks.split(" ")));
  }
}
