package org.mesohub.format;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.source.contract.Dialects;

/**
 * Parses the responses of legacy peers, the clusters that speak the 2018 contract, in any of its
 * {@link Dialects}.
 */
public final class ForeignText {
  private ForeignText() {}

  /** Whether a text is blank or says only that there are no rows. */
  public static boolean isNothing(String text) {
    return Dialects.meansNoRows(text);
  }

  /**
   * The rows of one message in the contract's form, each with a line end. Parts that cannot be
   * translated are omitted; {@link #read} reports them.
   */
  public static String rows(String message) {
    return Dialects.translate(message, (reason, text) -> {});
  }

  /** {@link #rows(String)} for UTF-8 bytes. */
  public static byte[] rows(byte[] message) {
    return rows(new String(message, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
  }

  /** Reads the rows of messages. Everything unreadable reaches the sink as a reject. */
  public static void read(List<byte[]> messages, RowSink sink) {
    var reader = new ContractText(ReaderOptions.DEFAULTS, sink);
    var rejects = new RejectReporter(sink);
    for (byte[] message : messages) {
      byte[] rows =
          Dialects.translate(
                  new String(message, StandardCharsets.UTF_8),
                  (reason, text) -> rejects.add(1, reason, text))
              .getBytes(StandardCharsets.UTF_8);
      reader.message(rows, 0, rows.length);
    }
    reader.finish();
  }
}
