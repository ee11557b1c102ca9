package org.mesohub.format.binary.container;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.mesohub.format.Collected;
import org.mesohub.http.wire.erddap.FileType;

class ExportsTest {
  @ParameterizedTest
  @EnumSource(names = {"nc", "ncCF", "parquet", "parquetWMeta"})
  void binary_tables_give_the_rows_that_they_were_made_of(FileType type) {
    Collected all = Collected.of(Exports.of(type));

    assertThat(all.rows()).isEqualTo(Collected.of(Exports.SOURCE).rows());
    assertThat(all.warnings).isEmpty();
  }
}
