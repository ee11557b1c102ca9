package org.mesohub.format;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.mesohub.format.detect.AdjustedCheck;
import org.mesohub.format.detect.ContextSkipper;
import org.mesohub.format.detect.DetectingReader;
import org.mesohub.format.detect.OptionCheck;
import org.mesohub.format.detect.OwnNameCheck;
import org.mesohub.format.source.campbell.LoggerColumns;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

/** Makes readers. */
public final class FormatReaders {
  private FormatReaders() {}

  /**
   * A reader that detects the format from the content. It unpacks compressed files and archives,
   * and then tries the binary formats ({@code BinaryFormats}) and the text formats ({@code
   * TextDetector}); {@code mesohub formats} lists them. A {@link FormatException} may come after
   * rows were handed over (a file truncated in the middle): the sink's owner must then drop them.
   */
  public static FormatReader detect(ReaderOptions options, RowSink sink) {
    return switch (options.answers().mode()) {
      case DEFAULT, MESSAGE -> readOnce(options, sink);
      case ASK -> new AskingReader(options, sink);
      case ACCEPT -> new AcceptingReader(options, sink);
    };
  }

  static FormatReader readOnce(ReaderOptions options, RowSink sink) {
    return options.hints().settings().contextBytes() > 0
        ? new ContextSkipper(options, sink, FormatReaders::open)
        : open(options, sink);
  }

  private static FormatReader open(ReaderOptions options, RowSink sink) {
    return new OptionCheck(
        options,
        new AdjustedCheck(new OwnNameCheck(sink)),
        checked -> new DetectingReader(options, checked));
  }

  /** Whether the rows of a table with some headings name their networks. */
  public static boolean namesNetworks(List<String> headings) {
    return headings.stream()
        .map(name -> Heading.of(name).key())
        .anyMatch(KeyHeadings.NETWORK::contains);
  }

  /**
   * The variable as which a TOA5 table also stores a column with an everyday name; empty for
   * others.
   */
  public static Optional<String> copiedAs(Column own) {
    return Stream.of("Smp", "Tot")
        .filter(any -> VariableDictionary.variable(own.variable()).isEmpty())
        .flatMap(
            processing -> LoggerColumns.everyday(own.variable(), own.unit(), processing).stream())
        .map(Column::variable)
        .findFirst();
  }
}
