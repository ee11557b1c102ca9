package org.mesohub.node.delivery;

import java.util.List;
import org.mesohub.api.ApiException;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.table.GenericWriter;
import org.mesohub.http.wire.table.OutputFormat;

/** The names and media types of delivered files. */
final class FileFormats {
  private FileFormats() {}

  /** Fails as INVALID unless the name is empty or among those offered. */
  static OutputFormat choose(String name, OutputFormat byDefault, List<OutputFormat> offered) {
    return name.isEmpty()
        ? byDefault
        : offered.stream()
            .filter(one -> one.name().equals(name))
            .findFirst()
            .orElseThrow(() ->
                ApiException.invalid("--format: '%s' is not one of %s".formatted(name, offered)));
  }

  /**
   * @param name without an extension
   */
  static Parcel parcel(String name, OutputFormat format, byte[] content, String summary) {
    OutputFormat like = format == OutputFormat.wis2box ? OutputFormat.csv : format;
    String mediaType =
        like.has(OutputFormat.Trait.FIXED)
            ? "text/plain;charset=UTF-8"
            : like.writer(GenericWriter.KEYS, FormulaGuard.ON).mediaType();
    return new Parcel(name + "." + like, mediaType, content, summary);
  }
}
