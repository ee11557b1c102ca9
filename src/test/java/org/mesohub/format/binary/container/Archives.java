package org.mesohub.format.binary.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/** Writes archives and compressed streams. */
public final class Archives {
  public static final String HEADING = "network,station,time,air_temperature[Cel]\n";

  private Archives() {}

  /** Writes to a stream. */
  public interface Writer {
    void write(OutputStream out) throws IOException;
  }

  public static byte[] written(Writer writer) {
    var out = new ByteArrayOutputStream();
    try {
      writer.write(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  /** A table with one row. */
  public static byte[] table(String station) {
    return (HEADING + "farm," + station + ",2024-05-01T12:00:00Z,18.5\n").getBytes(UTF_8);
  }

  /** Paths, each followed by its content as bytes or text. */
  public static Map<String, byte[]> files(Object... pathsAndContents) {
    var files = new LinkedHashMap<String, byte[]>();
    for (int i = 0; i < pathsAndContents.length; i += 2) {
      Object content = pathsAndContents[i + 1];
      files.put(
          (String) pathsAndContents[i],
          content instanceof String text ? text.getBytes(UTF_8) : (byte[]) content);
    }
    return files;
  }

  /** Deflated, with data descriptors. */
  public static byte[] zip(Map<String, byte[]> files) {
    return written(out -> {
      try (var zip = new ZipOutputStream(out)) {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
          var entry = new ZipEntry(file.getKey());
          entry.setTime(1_700_000_000_000L);
          zip.putNextEntry(entry);
          zip.write(file.getValue());
        }
      }
    });
  }

  public static byte[] tar(Map<String, byte[]> files) {
    return tar(files, tar -> tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU));
  }

  public static byte[] tar(Map<String, byte[]> files, Consumer<TarArchiveOutputStream> setup) {
    return written(out -> {
      try (var tar = new TarArchiveOutputStream(out, "UTF-8")) {
        setup.accept(tar);
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
          var entry = new TarArchiveEntry(file.getKey());
          entry.setModTime(0);
          entry.setSize(file.getValue().length);
          tar.putArchiveEntry(entry);
          tar.write(file.getValue());
          tar.closeArchiveEntry();
        }
      }
    });
  }

  public static byte[] bzip2(byte[] bytes) {
    return written(out -> write(new BZip2CompressorOutputStream(out, 1), bytes));
  }

  public static byte[] xz(byte[] bytes) {
    return written(out -> write(new XZOutputStream(out, new LZMA2Options(0)), bytes));
  }

  public static byte[] zstd(byte[] bytes) {
    return written(out -> write(new ZstdOutputStream(out).setChecksum(true), bytes));
  }

  static void write(OutputStream out, byte[] bytes) throws IOException {
    try (out) {
      out.write(bytes);
    }
  }

  public static byte[] concat(byte[]... parts) {
    return written(out -> {
      for (byte[] part : parts) {
        out.write(part);
      }
    });
  }
}
