package org.mesohub.observation.station;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LicencesTest {
  @Test
  void only_a_known_id_or_a_url_is_linked() {
    assertThat(Licences.url("ODbL-1.0")).isEqualTo("https://spdx.org/licenses/ODbL-1.0.html");
    assertThat(Licences.url("https://example.org/terms")).isEqualTo("https://example.org/terms");
    assertThat(Licences.url("OGL-3.0")).isEmpty();
    assertThat(Licences.url("see https://example.org/terms")).isEmpty();
  }
}
