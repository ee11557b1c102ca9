package org.mesohub.format;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.zip.GZIPInputStream;
import org.mesohub.SharedData;

/**
 * Real files that are not part of the repository; tests that need them are skipped where they are
 * not there.
 */
public final class RealFiles {
  public static final String MESOWEST = "1.mesowest.out.gz";
  public static final String MADIS = "madis_20050621_0800.gz";
  static final String STATIONS = "mesonet_stations_20050621_0800.csv";

  private RealFiles() {}

  public static byte[] read(String name) {
    try {
      return Files.readAllBytes(SharedData.file(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static byte[] unzip(byte[] gzip) {
    try (var in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
