package org.mesohub.format.binary.container;

import org.mesohub.format.FormatReader;

/**
 * The base of readers that write their input to a {@link InputSpool} and read it when it is
 * complete.
 */
public abstract class SpoolingReader implements FormatReader {
  protected final Layer layer;
  private final InputSpool spool;

  protected SpoolingReader(Layer layer) {
    this.layer = layer;
    this.spool = new InputSpool(layer.options().temporary());
  }

  /** Reads the complete input. */
  protected abstract void read(InputSpool input);

  @Override
  public final void feed(byte[] buf, int off, int len) {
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
