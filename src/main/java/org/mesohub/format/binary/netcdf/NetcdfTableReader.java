package org.mesohub.format.binary.netcdf;

import org.mesohub.format.binary.container.Decoding;
import org.mesohub.format.binary.container.InputSpool;
import org.mesohub.format.binary.container.Layer;
import org.mesohub.format.binary.container.SpoolingReader;

/**
 * Reads a classic file as a {@link NetcdfTable}. It is spooled, as its variables follow each other.
 */
final class NetcdfTableReader extends SpoolingReader {
  static final Decoding DECODING = new Decoding("the netCDF file");

  private final Header header;

  NetcdfTableReader(Layer layer, Header header) {
    super(layer, "netcdf");
    this.header = header;
  }

  @Override
  protected void read(InputSpool input) {
    new NetcdfTable(layer, header, new ClassicStorage(input, header)).read();
  }
}
