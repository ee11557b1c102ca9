package org.mesohub.format.source.bufr;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReadOption;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.read.TableCellParser;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;

/**
 * Reads the surface reports in a series of BUFR messages, each perhaps behind a bulletin heading.
 * It holds one message at a time. A message is stored wholly or rejected, with its number in place
 * of a line.
 */
public final class BufrReader implements FormatReader {
  private static final int SIGNATURE = 0x42554652;
  private static final int END = 0x37373737;
  private static final int RESERVE_STEP_BYTES = 1 << 20;
  private static final int CORRECTIONS_MAX = 100_000;
  private static final int REASONS_MAX = 8;

  /** More bytes than these between messages are not only a frame and a heading. */
  private static final int HEADING_CHARS_MAX = 256;

  private static final Pattern HEADING =
      Pattern.compile("[A-Z]{4}[0-9]{2} [A-Z]{4} [0-9]{6}(?: (?:CC([A-Z])|[A-Z]{3}))?(?=\\s*+$)");

  private record Key(String station, long micros) {}

  private final ReaderOptions options;
  private final RowSink sink;
  private final BatchFiller filler;
  private final TableCellParser cells;
  private final RejectReporter rejects;

  /** The latest correction of the reports that have one. */
  private final Map<Key, Integer> corrections = new HashMap<>();

  /** Rejected messages by their reason; the first few reasons only. */
  private final Map<String, Long> refused = new LinkedHashMap<>();

  /** The end of what has been passed over since the last message. */
  private final StringBuilder gap = new StringBuilder();

  private byte[] held = new byte[0];
  private int start;
  private int end;
  private long gapBytes;
  private long foreignBytes;
  private long messages;
  private long readable;

  public BufrReader(ReaderOptions options, RowSink sink) {
    this.options = options;
    this.sink = sink;
    this.filler = new BatchFiller(options, sink);
    this.cells = new TableCellParser(filler);
    this.rejects = new RejectReporter(sink);
    sink.numberedCorrections();
  }

  @Override
  public String read(InputStream in) throws IOException {
    var piece = new byte[ArrayInput.PIECE_BYTES];
    for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
      hold(piece, count);
      scan(false);
    }
    finish();
    return "bufr";
  }

  private void hold(byte[] buf, int len) {
    if (len > held.length - end) {
      int capacity = (end - start + len) * 3 / 2;
      if (capacity > RESERVE_STEP_BYTES) {
        sink.reserve((long) capacity + held.length);
      }
      held = Arrays.copyOfRange(held, start, start + capacity);
      end -= start;
      start = 0;
    }
    System.arraycopy(buf, 0, held, end, len);
    end += len;
  }

  private void finish() {
    scan(true);
    endGap();
    filler.flush();
    if (readable == 0) {
      throw new FormatException(
          "no BUFR message of the input can be read; nothing was stored: "
              + String.join(". Of another, ", refused.keySet()));
    }
    refused.forEach((reason, count) ->
        sink.warn(
            "rejected %d of %d BUFR messages, each because %s".formatted(count, messages, reason)));
    if (foreignBytes > 0) {
      sink.warn(
          "skipped %d bytes outside the readable BUFR messages; put text bulletins in a file of their own"
              .formatted(foreignBytes));
    }
  }

  /** Reads the messages that have arrived completely. */
  private void scan(boolean atEnd) {
    while (end - start >= (atEnd ? 1 : BufrMessage.INDICATOR_BYTES)) {
      if (!beginsMessage()) {
        passOver();
        continue;
      }
      int length = BufrMessage.unsigned(held, start + 4, 3);
      if (length > end - start && !atEnd) {
        return;
      }
      messages++;
      Matcher heading = HEADING.matcher(endGap());
      String name = heading.find() ? heading.group() : "";
      boolean isWhole =
          length > BufrMessage.INDICATOR_BYTES
              && length <= end - start
              && BufrMessage.unsigned(held, start + length - 4, 4) == END;
      try {
        if (!isWhole) {
          throw UnreadableMessage.damaged("it does not end in 7777 at its stated length");
        }
        int correction =
            name.isEmpty() || heading.group(1) == null ? 0 : heading.group(1).charAt(0) - 'A' + 1;
        read(new BufrMessage(held, start, start + length), name, correction);
      } catch (UnreadableMessage e) {
        String reason = String.valueOf(e.getMessage());
        reject("BUFR message " + messages + ": " + reason, name);
        if (refused.size() < REASONS_MAX || refused.containsKey(reason)) {
          refused.merge(reason, 1L, Long::sum);
        }
      }
      // The next message may begin within the stated length of one that was cut off.
      start += isWhole ? length : BufrMessage.INDICATOR_BYTES;
    }
  }

  private boolean beginsMessage() {
    return end - start >= BufrMessage.INDICATOR_BYTES
        && BufrMessage.unsigned(held, start, 4) == SIGNATURE
        && BufrMessage.unsigned(held, start + 7, 1) < '\t';
  }

  private void passOver() {
    if (gap.length() == 2 * HEADING_CHARS_MAX) {
      gap.delete(0, HEADING_CHARS_MAX);
    }
    char c = (char) (held[start++] & 0xFF);
    gap.append(c);
    gapBytes += c > ' ' ? 1 : 0;
  }

  private String endGap() {
    String text = gap.toString();
    foreignBytes += gapBytes > HEADING_CHARS_MAX ? gapBytes : 0;
    gap.setLength(0);
    gapBytes = 0;
    return text;
  }

  private void read(BufrMessage message, String heading, int bulletinCorrection) {
    Runnable checkpoint = () -> sink.checkpoint(0);
    new DataSection(message, checkpoint).validate();
    readable++;
    var data = new DataSection(message, checkpoint);
    for (int subset = 0; subset < message.subsets; subset++) {
      var report = new SurfaceReport(message, data.next(), subset);
      try {
        write(report, Math.max(bulletinCorrection, message.update));
      } catch (UnreadableMessage e) {
        reject(
            "BUFR message %d, subset %d: %s".formatted(messages, subset + 1, e.getMessage()),
            heading);
      }
    }
  }

  private void write(SurfaceReport report, int correction) {
    report.omissions().forEach(what -> sink.warn("BUFR values of " + what + " are not stored"));
    if (correction == 0 && !report.hasObservations()) {
      return;
    }
    var key = new Key(report.station(), report.micros());
    if (correction < corrections.getOrDefault(key, 0)) {
      return;
    }
    if (correction > 0 && (corrections.size() < CORRECTIONS_MAX || corrections.containsKey(key))) {
      corrections.put(key, correction);
    }
    Long about = options.hints().aboutMicros();
    if (about != null && Math.abs(key.micros() - about) <= 32 * Day.MICROS) {
      sink.applied(ReadOption.DATE);
    }
    report
        .rows()
        .forEach((seconds, row) ->
            writeRow(key.station(), key.micros() - seconds * 1_000_000L, row, correction));
  }

  /** Templates have many elements that a station never reports: only a correction withdraws. */
  private void writeRow(
      String id, long micros, Map<Column, Optional<BigDecimal>> row, int correction) {
    boolean withdraws = correction > 0;
    if (!withdraws && row.values().stream().allMatch(Optional::isEmpty)) {
      return;
    }
    filler.startRow();
    row.forEach((column, value) -> {
      if (value.isPresent()) {
        byte[] text = bytes(value.get().toPlainString());
        String problem = cells.put(cells.cell(column.variable(), column), text, 0, text.length);
        if (problem != null) {
          rejects.addCell(messages, problem, text, 0, text.length);
        }
      } else if (withdraws) {
        cells.missing(cells.cell(column.variable(), column));
      }
    });
    if (withdraws) {
      cells.putCorrectionNumber(correction);
    }
    byte[] name = bytes(id);
    String fault = filler.endRow(name, 0, name.length, 0, 0, micros);
    if (fault != null) {
      throw new UnreadableMessage(fault);
    }
  }

  private void reject(String reason, String heading) {
    rejects.add(messages, reason, heading.isEmpty() ? "BUFR" : heading);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
