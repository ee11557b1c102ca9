package org.mesohub.format.read;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.mesohub.observation.ValueKind;

class TableCellParserTest {
  @Test
  void an_own_column_keeps_the_spelling_of_its_duration() {
    assertThat(TableCellParser.column("campbell", "LWMWet", "Minutes", ValueKind.DECIMAL).unit())
        .isEqualTo("Minutes");
  }
}
