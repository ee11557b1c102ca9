package org.mesohub.format.container;

import org.mesohub.format.FormatReader;

/**
 * The base of readers that write their input to a {@link Spool} and read it when it is complete.
 */
public abstract class SpoolingReader implements FormatReader {
  private final Spool spool;

  protected SpoolingReader(Layer layer) {
    this.spool = new Spool(layer.options().temporary());
  }

  /** Reads the complete input. */
  protected abstract void read(Spool input);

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
