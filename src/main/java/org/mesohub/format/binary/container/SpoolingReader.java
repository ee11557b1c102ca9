package org.mesohub.format.binary.container;

import java.io.IOException;
import java.io.InputStream;
import org.mesohub.format.FormatReader;

/** The base of readers that need random access to their input. */
public abstract class SpoolingReader implements FormatReader {
  protected final Layer layer;

  /** Empty until {@link #read(InputSpool)} sets it, if it depends on the content. */
  protected String format;

  protected SpoolingReader(Layer layer, String format) {
    this.format = format;
    this.layer = layer;
  }

  /** Reads the complete input. */
  protected abstract void read(InputSpool input);

  @Override
  public String read(InputStream in) throws IOException {
    try (var spool = new InputSpool(layer.options().temporary())) {
      spool.append(in);
      read(spool);
      return format;
    }
  }
}
