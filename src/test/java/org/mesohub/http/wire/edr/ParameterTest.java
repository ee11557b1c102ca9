package org.mesohub.http.wire.edr;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.mesohub.format.JsonText;
import org.mesohub.observation.Column;

class ParameterTest {
  @Test
  void theCodeOfATraceIsANumberWithoutAnExponent() {
    var rain = new Parameter("rain", Column.decimal("precipitation_amount", 3_600, "m"));
    assertThat(JsonText.of(rain.inCollection())).endsWith(",\"mesohub:trace\":0.0000001}");
  }

  @Test
  void whatIsUnknownIsOmitted() {
    var count = new Parameter("bats", Column.decimal("bats", 0, ""));
    assertThat(JsonText.of(count.inCollection()))
        .isEqualTo(
            """
            {"type":"Parameter","label":"Bats","description":"Bats.",\
            "observedProperty":{"description":"Bats","label":"Bats"},\
            "measurementType":{"method":"point","duration":"PT0S"}}\
            """);
  }
}
