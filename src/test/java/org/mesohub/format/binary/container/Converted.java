package org.mesohub.format.binary.container;

import java.util.function.Function;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;

/** The CSV that a reader of a binary table produces, and its warnings. */
public record Converted(String csv, Collected sink) {
  public static Converted of(byte[] input, Function<Layer, FormatReader> open) {
    var text = new ByteBuilder(1_024);
    FormatReader capture =
        new FormatReader() {
          @Override
          public void feed(byte[] buf, int off, int len) {
            text.append(buf, off, len);
          }

          @Override
          public void finish() {}

          @Override
          public String format() {
            return "text";
          }
        };
    var sink = new Collected();
    var options = new ReaderOptions(1_000, "default", 64 << 20);
    FormatReader reader =
        open.apply(Layer.outermost(options, sink, layer -> capture, (o, s) -> capture));
    try {
      reader.feed(input, 0, input.length);
      reader.finish();
    } finally {
      reader.close();
    }
    return new Converted(text.toString(), sink);
  }
}
