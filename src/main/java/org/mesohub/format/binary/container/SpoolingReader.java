package org.mesohub.format.binary.container;

import org.mesohub.format.FormatReader;

/**
 * The base of readers that write their input to a {@link InputSpool} and read it when it is
 * complete.
 */
public abstract class SpoolingReader implements FormatReader {
  protected final Layer layer;
  protected final InputSpool spool;

  /** Empty until {@link #read} sets it, if it depends on the content. */
  protected String format;

  protected SpoolingReader(Layer layer, String format) {
    this.format = format;
    this.layer = layer;
    this.spool = new InputSpool(layer.options().temporary());
  }

  /** Reads the complete input. */
  protected abstract void read(InputSpool input);

  @Override
  public final String format() {
    return format;
  }

  @Override
  public void feed(byte[] buf, int off, int len) {
    spool.append(buf, off, len);
  }

  @Override
  public final void finish() {
    try (spool) {
      read(spool);
    }
  }

  @Override
  public final void close() {
    spool.close();
  }
}
