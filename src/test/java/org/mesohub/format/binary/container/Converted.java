package org.mesohub.format.binary.container;

import java.util.function.Function;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.read.LineReader;

/** The cells of a binary table as CSV, and its warnings. */
public record Converted(String csv, Collected sink) {
  public static Converted of(byte[] input, Function<Layer, FormatReader> open) {
    var text = new ByteBuilder(1_024);
    var sink = new Collected();
    LineReader capture =
        new LineReader(sink) {
          @Override
          public void line(byte[] b, int off, int len, long line) {
            text.append(b, off, len);
            text.append('\n');
          }

          @Override
          public void finish() {}

          @Override
          public String format() {
            return "text";
          }
        };
    var options = new ReaderOptions(1_000, "default", 64 << 20);
    open.apply(Layer.outermost(options, sink, layer -> capture, (head, o, s) -> capture))
        .read(input);
    return new Converted(text.toString(), sink);
  }
}
