package org.mesohub.input.ingest.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;

/** The hash must stay as it is: tokens of a day ago are compared with it after an upgrade. */
class BatchDigestTest {
  private static final int ROWS = 700;

  @Test
  void everyCellIsHashedInItsPlace() throws Exception {
    ObservationBatch batch = batch();
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    BatchDigest.update(digest, batch);

    assertThat(digest.digest())
        .isEqualTo(MessageDigest.getInstance("SHA-256").digest(content(batch)));
  }

  private static ObservationBatch batch() {
    var station = new int[ROWS];
    var time = new long[ROWS];
    var states = new byte[ROWS];
    var numbers = new long[ROWS];
    var floats = new float[ROWS];
    var codes = new int[ROWS];
    for (int row = 0; row < ROWS; row++) {
      station[row] = row % 3;
      time[row] = row * 60_000_000L;
      states[row] = row % 7 == 0 ? CellState.MISSING : 0;
      numbers[row] = row * 1_000_003L;
      floats[row] = row / 8f;
      codes[row] = row % 2;
    }
    var long1 = "ü".repeat(5_000);
    return new ObservationBatch(
        ROWS,
        List.of(new StationKey("1", "A"), new StationKey("1", "Bé"), new StationKey("2", "")),
        station,
        time,
        List.of(
            new ColumnVector.Decimals(
                Column.decimal("air_temperature", 0, "Cel"), ROWS, states, numbers),
            new ColumnVector.Floats(
                new Column("x", "2", 1, 60, "m", ValueKind.FLOAT32), ROWS, states, floats),
            new ColumnVector.Texts(
                new Column("remark", "", 0, 0, "", ValueKind.TEXT),
                ROWS,
                states,
                codes,
                new String[] {"fair", long1})));
  }

  private static byte[] content(ObservationBatch batch) throws IOException {
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    for (int row = 0; row < batch.rows(); row++) {
      text(out, batch.stationAt(row).network());
      text(out, batch.stationAt(row).station());
      out.writeLong(batch.timeMicros()[row]);
    }
    for (ColumnVector cells : batch.columns()) {
      text(out, cells.column().toString());
      out.write(Arrays.copyOf(cells.states(), batch.rows()));
      for (int row = 0; row < batch.rows(); row++) {
        if (!cells.isPresent(row)) {
          continue;
        }
        if (cells instanceof ColumnVector.Decimals decimals) {
          out.writeLong(decimals.unscaled()[row]);
        } else if (cells instanceof ColumnVector.Floats values) {
          out.writeFloat(values.values()[row]);
        } else if (cells instanceof ColumnVector.Texts texts) {
          text(out, texts.dictionary()[texts.codes()[row]]);
        }
      }
    }
    return bytes.toByteArray();
  }

  private static void text(DataOutputStream out, String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
    out.write(0);
  }
}
