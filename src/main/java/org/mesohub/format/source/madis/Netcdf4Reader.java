package org.mesohub.format.source.madis;

import static org.mesohub.format.binary.netcdf.Hdf5Datasets.CHUNK_COPIES;
import static org.mesohub.format.binary.netcdf.Hdf5Datasets.DEFLATE_RATIO_MAX;
import static org.mesohub.format.binary.netcdf.Hdf5Datasets.INDEX_ENTRY_BYTES;

import io.jhdf.HdfFile;
import io.jhdf.api.Dataset;
import io.jhdf.api.Node;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.io.input.BoundedInputStream;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.container.InputSpool;
import org.mesohub.format.binary.container.Layer;
import org.mesohub.format.binary.container.SpoolingReader;
import org.mesohub.format.binary.netcdf.Hdf5Storage;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.support.heap.HeapPlan;

/**
 * Reads netCDF-4 files. They are HDF5 inside, which refers back and forth, so a file is spooled.
 * The records of MADIS are assembled as classic files have them; any other file is read as a table.
 */
public final class Netcdf4Reader extends SpoolingReader {
  /** Most that is held of chunks, bytes. */
  private static final long HELD_BYTES_MAX = 64 << 20;

  /** Chunks of all variables that are read: their index may take half of the heap. */
  private static final long CHUNKS_MAX = HeapPlan.ONE_REQUEST.bytes() / INDEX_ENTRY_BYTES;

  private final RowSink sink;
  private final BatchFiller filler;
  private final long unpackedBytesMax;
  private long fileBytes;

  public Netcdf4Reader(Layer layer) {
    super(layer, "");
    ReaderOptions options = layer.options();
    this.sink = layer.sink();
    this.filler = new BatchFiller(options, sink);
    this.unpackedBytesMax = options.unpackedBytesMax();
  }

  @Override
  public String read(InputStream in) throws IOException {
    return super.read(
        BoundedInputStream.builder().setInputStream(in).setMaxCount(Integer.MAX_VALUE + 1L).get());
  }

  @Override
  protected void read(InputSpool input) {
    fileBytes = input.length();
    if (fileBytes > Integer.MAX_VALUE) {
      throw new FormatException(
          "the netCDF-4 file has more than 2 GiB; put it in parts or convert it to the classic"
              + " format (nccopy -6 IN OUT)",
          fileBytes);
    }
    ByteBuffer all = input.map();
    HdfFile hdf;
    try {
      hdf = HdfFile.fromByteBuffer(all);
      format = hdf.getChildren().containsKey(MadisRowParser.TIME) ? "madis" : "netcdf";
    } catch (RuntimeException | StackOverflowError e) {
      throw damaged(e);
    }
    if (format.equals("madis")) {
      new Records(hdf).read();
      filler.flush();
    } else {
      Hdf5Storage.readTable(hdf, fileBytes, layer);
    }
  }

  private FormatException damaged(Throwable cause) {
    return new FormatException(
        "the netCDF-4 file is damaged or truncated, send the complete file: " + cause.getMessage(),
        fileBytes,
        cause);
  }

  private final class Records {
    private final List<Netcdf4Variable> variables = new ArrayList<>();
    private final List<Integer> places = new ArrayList<>();
    private final Map<String, RecordLayout.Variable> described = new LinkedHashMap<>();
    private final Map<String, FixedVariable> table = new HashMap<>();
    private final byte[] record;
    private int count;

    Records(HdfFile hdf) {
      try {
        this.record = new byte[layout(hdf)];
      } catch (FormatException e) {
        throw e;
      } catch (RuntimeException | StackOverflowError e) {
        throw damaged(e);
      }
    }

    /** Length of a record. */
    private int layout(HdfFile hdf) {
      long size = 0;
      long held = 0;
      for (Map.Entry<String, Node> child : hdf.getChildren().entrySet()) {
        String name = child.getKey();
        boolean ofTable = ProviderTable.VARIABLES.contains(name);
        Netcdf4Variable variable =
            (ofTable || MadisRowParser.reads(name)) && child.getValue() instanceof Dataset dataset
                ? Netcdf4Variable.of(dataset)
                : null;
        if (variable == null) {
          continue;
        }
        if (ofTable) {
          table.put(name, variable.fixed());
          continue;
        }
        described.put(name, variable.described((int) size));
        variables.add(variable);
        places.add((int) size);
        size += variable.bytes();
        held += variable.heldBytes();
        if (size > RecordLayout.RECORD_BYTES_MAX || held > HELD_BYTES_MAX) {
          throw new FormatException(
              "the netCDF-4 file has chunks that are too large; make them smaller (nccopy -c"
                  + " recNum/1000 IN OUT)");
        }
        if (name.equals(MadisRowParser.TIME)) {
          count = variable.records();
          if (Math.max(1, variable.bytes()) * count > DEFLATE_RATIO_MAX * fileBytes) {
            throw new IllegalArgumentException(
                "it declares %,d records, more than it can hold".formatted(count));
          }
        }
      }
      if (size * count > unpackedBytesMax) {
        throw new FormatException(
            "the netCDF-4 file has %,d records, more than %,d bytes (limits.putBytesMax); nothing was stored, put it in parts"
                .formatted(count, unpackedBytesMax));
      }
      return (int) size;
    }

    void read() {
      long held = variables.stream().mapToLong(Netcdf4Variable::heldBytes).sum();
      long largest = variables.stream().mapToLong(Netcdf4Variable::heldBytes).max().orElse(0);
      long chunks = variables.stream().mapToLong(Netcdf4Variable::chunks).sum();
      if (chunks > CHUNKS_MAX) {
        throw new FormatException(
            "the netCDF-4 file has %,d chunks, and this node has memory for %,d; make them larger (nccopy -c recNum/1000 IN OUT)"
                .formatted(chunks, CHUNKS_MAX));
      }
      sink.reserve(held + CHUNK_COPIES * largest + INDEX_ENTRY_BYTES * chunks);
      var rows = new MadisRowParser(described, () -> new ProviderTable(table), filler, sink);
      for (int number = 0; number < count; number++) {
        try {
          for (int i = 0; i < variables.size(); i++) {
            variables.get(i).copy(number, record, places.get(i));
          }
        } catch (FormatException e) {
          throw e;
        } catch (RuntimeException | StackOverflowError e) {
          throw damaged(e);
        }
        rows.record(record, 0, number + 1);
        sink.checkpoint(0);
      }
    }
  }
}
