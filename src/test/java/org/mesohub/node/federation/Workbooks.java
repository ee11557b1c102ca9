package org.mesohub.node.federation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Reads Excel files for comparison. */
public final class Workbooks {
  private Workbooks() {}

  /** The XML of all sheets and styles. */
  public static String sheets(byte[] workbook, Path scratch) {
    var text = new StringBuilder();
    try (FileSystem zip =
            FileSystems.newFileSystem(Files.write(scratch.resolve("workbook.zip"), workbook));
        Stream<Path> parts = Files.walk(zip.getPath("xl"))) {
      for (Path part : parts.filter(Files::isRegularFile).sorted().toList()) {
        text.append(Files.readString(part));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
