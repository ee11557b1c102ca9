package org.mesohub.http.wire.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.apache.arrow.flatbuf.Field;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flatbuf.Schema;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.ByteBuilder;

/** Framing of the schema; PublicClientsIT reads whole streams with an independent reader. */
class ArrowWriterTest {
  @ParameterizedTest
  @ValueSource(strings = {"t", "temp", "air_temp"})
  void the_schema_is_padded_to_eight_bytes_and_carries_the_units(String name) {
    var out = new ByteBuilder(64);
    var column = new TableColumn(name, TableColumn.Source.VALUE, null, "°C\uD83D");

    new ArrowWriter(List.of(column)).head(out);

    ByteBuffer bytes = ByteBuffer.wrap(out.array(), 0, out.size()).order(ByteOrder.LITTLE_ENDIAN);
    assertThat(out.size() % 8).isZero();
    assertThat(bytes.getInt()).isEqualTo(-1);
    assertThat(bytes.getInt()).isEqualTo(out.size() - 8);
    Field field = ((Schema) Message.getRootAsMessage(bytes).header(new Schema())).fields(0);
    assertThat(field.name()).isEqualTo(name);
    assertThat(field.customMetadata(0).value()).isEqualTo("°C?");
  }
}
