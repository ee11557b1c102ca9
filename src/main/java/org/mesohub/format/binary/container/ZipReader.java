package org.mesohub.format.binary.container;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.function.Function;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.mesohub.format.FormatException;

/** Reads the files of a zip archive. It is spooled, because its directory is at its end. */
public final class ZipReader extends SpoolingReader {
  private final Function<ZipArchive, String> workbooks;

  /**
   * @param workbooks reads an archive that is an Excel workbook, and returns its format
   */
  public ZipReader(Layer layer, Function<ZipArchive, String> workbooks) {
    super(layer, "");
    this.workbooks = workbooks;
  }

  @Override
  protected void read(InputSpool input) {
    var archive = new ZipArchive(layer, input);
    try {
      refuseDocuments(archive);
      format = archive.contains("[Content_Types].xml") ? workbooks.apply(archive) : files(archive);
    } finally {
      archive.close();
    }
  }

  private static void refuseDocuments(ZipArchive archive) {
    String name;
    if (archive.contains("mimetype") && archive.contains("content.xml")) {
      name = "an OpenDocument file (.ods); save it as .xlsx or CSV";
    } else if (archive.contains("xl/workbook.bin")) {
      name = "a binary Excel workbook (.xlsb); save it as .xlsx or CSV";
    } else if (archive.contains("Index/Document.iwa")) {
      name = "an Apple Numbers document; export it as .xlsx or CSV";
    } else if (archive.contains("word/document.xml") || archive.contains("ppt/presentation.xml")) {
      name = "a Word or PowerPoint document; save its table as .xlsx or CSV";
    } else {
      return;
    }
    throw new FormatException("input is " + name);
  }

  private String files(ZipArchive archive) {
    var members = new ArchiveMembers(layer);
    for (ZipArchiveEntry entry : archive.entries()) {
      if (entry.isUnixSymlink() || (entry.isDirectory() && entry.getSize() == 0)) {
        continue;
      }
      if (members.wants(entry.getName(), entry.getSize())) {
        try (InputStream in = archive.openMember(entry)) {
          members.read(entry.getName(), in);
        } catch (IOException e) {
          throw new UncheckedIOException("cannot read a temporary file", e);
        }
      }
    }
    members.finishArchive("zip archive");
    return members.format();
  }
}
