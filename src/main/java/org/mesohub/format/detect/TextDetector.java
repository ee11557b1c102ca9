package org.mesohub.format.detect;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.HashMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReadOption;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.Recall;
import org.mesohub.format.RowSink;
import org.mesohub.format.TableSensors;
import org.mesohub.format.profile.Profile;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.format.read.LineReader;
import org.mesohub.format.records.IsdRecordReader;
import org.mesohub.format.table.layout.TableLayouts;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.text.LineSplitter;
import org.mesohub.format.text.Utf8Input;
import org.mesohub.observation.notice.PutCode;

/**
 * The reader of any text: removes what differs between systems (encoding, byte order mark, CR line
 * ends), and delegates to a {@link Profile} or to the reader that {@link FormatDetector} chooses.
 */
final class TextDetector implements FormatReader {
  private static final int HEAD_BYTES = LineSplitter.LINE_BYTES_MAX + 8;

  private final ReaderOptions options;
  private final RowSink sink;

  TextDetector(ReaderOptions options, RowSink sink) {
    this.options = options;
    this.sink = sink;
  }

  /** The reader of lines that are UTF-8, and begin with a head. */
  static LineReader ofLines(byte[] head, ReaderOptions options, RowSink sink) {
    LineReader known = ofProducer(head, options, sink);
    return known == null ? FormatDetector.ofLines(head, options, sink) : known;
  }

  @Override
  public String read(InputStream in) throws IOException {
    Charset stated = statedEncoding();
    var text = new Utf8Input(in, stated, this::knownEncoding);
    byte[] marked = text.readNBytes(HEAD_BYTES);
    if (marked.length == 0) {
      throw new FormatException(PutCode.FORMAT_UNKNOWN.of("input is empty"));
    }
    byte[] head =
        Arrays.copyOfRange(marked, LineSplitter.afterMark(marked, 0, marked.length), marked.length);
    InputStream rest = text;
    if (hasCrLineEnds(head)) {
      replaceCr(head, 0, head.length);
      rest = withLineFeeds(text);
    }
    // A followed file's later pieces state what was detected in its first, which is no answer.
    boolean isAnswer = options.hints().settings().contextBytes() == 0;
    RowSink rows = stated != null && isAnswer ? recording(stated) : sink;
    FormatReader known = ofProducer(head, options, rows);
    FormatReader reader = known == null ? FormatDetector.reader(head, options, rows) : known;
    try {
      return reader.read(ArrayInput.rewound(head, rest));
    } finally {
      Charset used = text.encoding();
      if (used != null) {
        PutCode code = text.isGuessed() ? PutCode.ENCODING_GUESSED : PutCode.ENCODING_USED;
        sink.note(code.of(used.name()));
      }
    }
  }

  /** Has a stated encoding recorded with each table, so that later files of it are read alike. */
  private RowSink recording(Charset stated) {
    return new ForwardingSink(sink) {
      @Override
      public void sensors(TableSensors table) {
        var settings = new HashMap<>(table.settings());
        settings.put(Recall.ENCODING, stated.name());
        super.sensors(new TableSensors(table.table(), table.sensors(), settings, table.recalled()));
      }
    };
  }

  private @Nullable Charset statedEncoding() {
    sink.applied(ReadOption.ENCODING);
    Charset option = options.hints().settings().encoding();
    return option == null ? ColumnMapping.encodingOf(options.hints().mapping()) : option;
  }

  private @Nullable Charset knownEncoding(byte[] head) {
    Charset ofProfile = options.profiles().encoding(head);
    return ofProfile == null
        ? options.answers().records().encoding(options.defaultNetwork(), head)
        : ofProfile;
  }

  private static @Nullable LineReader ofProducer(byte[] head, ReaderOptions options, RowSink sink) {
    if (options.hints().mapping().isEmpty()) {
      Profile profile = options.profiles().find(head);
      if (profile != null) {
        return TableLayouts.reader(profile, options, sink);
      }
      if (IsdRecordReader.begins(head)) {
        return new IsdRecordReader(options, sink);
      }
    } else {
      LineReader corrected =
          TableLayouts.corrected(() -> options.profiles().find(head), options, sink);
      if (corrected != null) {
        return corrected;
      }
    }
    return ClimateSummaryReader.of(head, options, sink);
  }

  /** Whether the first line ends in CR and none in CRLF: any LF is then inside a quoted cell. */
  private static boolean hasCrLineEnds(byte[] head) {
    boolean sawCr = false;
    for (int i = 0; i + 1 < head.length; i++) {
      if (head[i] == 0 || (head[i] == '\n' && (!sawCr || head[i - 1] == '\r'))) {
        return false;
      }
      sawCr |= head[i] == '\r' && head[i + 1] != '\r' && head[i + 1] != '\n';
    }
    return sawCr;
  }

  /** Converts CR line ends, as old Macintosh programs write them. */
  private static InputStream withLineFeeds(InputStream text) {
    return new ArrayInput() {
      @Override
      protected int readSome(byte[] into, int off, int len) throws IOException {
        int count = text.read(into, off, len);
        replaceCr(into, off, off + count);
        return count;
      }
    };
  }

  private static void replaceCr(byte[] b, int from, int to) {
    for (int i = from; i < to; i++) {
      b[i] = b[i] == '\r' ? (byte) '\n' : b[i];
    }
  }
}
