package org.mesohub.federation.legacy;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.format.BatchWriter;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.ContractCsvWriter;
import org.mesohub.format.FormatException;
import org.mesohub.format.MesoWestWriter;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.proto.contract.DatFragment;
import org.mesohub.proto.contract.PutRequest;
import org.mesohub.proto.contract.Request;

/**
 * The row format and message size for puts to a legacy (2018) peer. All claim to accept the
 * protocol's CSV, but some store only MesoWest records, and some lose what exceeds a certain size
 * in each message.
 *
 * @param records whether rows are records of a MesoWest file
 * @param rowsMax maximum number of rows per message
 */
record LegacyPutFormat(boolean records, int rowsMax) {
  /** The format that most legacy peers send themselves. */
  static final LegacyPutFormat DEFAULT = new LegacyPutFormat(false, 500);

  private static final int SHRINK_FACTOR = 25;
  private static final long SECOND = 1_000_000L;
  private static final int ROW_BYTES_GUESS = 200;

  /** Switches the row format, for a peer that stored no rows of a put. */
  LegacyPutFormat other() {
    return new LegacyPutFormat(!records, rowsMax);
  }

  /** Reduces the message size, for a peer that stored only part of a put. */
  LegacyPutFormat shorter() {
    return new LegacyPutFormat(records, Math.max(1, rowsMax / SHRINK_FACTOR));
  }

  /**
   * Encodes the messages of a put, omitting rows that this format cannot represent.
   *
   * @param sender name of this cluster
   */
  List<Request> messages(String sender, ObservationBatch rows) {
    ObservationBatch truncated = inSeconds(rows);
    BatchWriter writer = records ? new MesoWestWriter() : new ContractCsvWriter();
    var messages = new ArrayList<Request>();
    for (int from = 0; from < truncated.rows(); from += rowsMax) {
      var text = new ByteBuilder(rowsMax * ROW_BYTES_GUESS);
      writer.head(text);
      int head = text.size();
      for (int row = from; row < Math.min(truncated.rows(), from + rowsMax); row++) {
        write(writer, truncated, row, text);
      }
      if (text.size() > head) {
        messages.add(
            Request.newBuilder()
                .setFromSender(sender)
                .setPutRequest(
                    PutRequest.newBuilder()
                        .setDatFragment(
                            DatFragment.newBuilder().setData(ByteString.copyFrom(text.toBytes()))))
                .build());
      }
    }
    return messages;
  }

  private static void write(BatchWriter writer, ObservationBatch rows, int row, ByteBuilder text) {
    try {
      writer.rows(rows, row, row + 1, text);
    } catch (FormatException e) {
      // The row stays missing, and the other format may be able to represent it.
    }
  }

  /** Truncates times to seconds, the resolution of legacy peers. */
  private static ObservationBatch inSeconds(ObservationBatch rows) {
    var times = new long[rows.rows()];
    for (int row = 0; row < times.length; row++) {
      times[row] = Math.floorDiv(rows.timeMicros()[row], SECOND) * SECOND;
    }
    return new ObservationBatch(
        rows.rows(), rows.stations(), rows.station(), times, rows.columns());
  }
}
