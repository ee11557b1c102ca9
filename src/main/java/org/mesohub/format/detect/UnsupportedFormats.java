package org.mesohub.format.detect;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Names binary formats that are not read, and says what to do with them. */
final class UnsupportedFormats {
  /** The lines of a WMO bulletin's frame and heading, which may precede its message. */
  static final String BULLETIN = "(?:[\\x00\\x01\\x03\\r\\n -~]{0,200}?[\\r\\n\\x00])??";

  private static final String UNPACK =
      "; unpack it first, or use zip, tar, gzip, bzip2, xz or zstd";

  private static final List<Signature> SIGNATURES =
      List.of(
          of(
              BULLETIN + "GRIB...[\\x00-\\x03]",
              "GRIB, which holds gridded fields, not station observations; extract points to CSV first"),
          campbell("TOB1"),
          campbell("TOB2"),
          campbell("TOB3"),
          of(
              "ARROW1\\x00|FEA1[\\x00-\\x08]|\\xff{4}..\\x00\\x00",
              "Apache Arrow (Feather), which is not supported; save it as Parquet or CSV"),
          of("PARE[\\x00-\\x08]|PARE..\\x00\\x00", "encrypted Parquet; save it without encryption"),
          of("Obj\\x01", "Apache Avro, which is not supported; save it as Parquet or CSV"),
          of(".{8}DUCK.\\x00", "a DuckDB database; export its table as Parquet or CSV"),
          of(
              "\\x00\\x01\\x00\\x00Standard (Jet|ACE)",
              "an Access database; export its table as CSV"),
          of("\\x0e\\x03\\x13\\x01", "HDF4, which is not supported; convert it to CSV"),
          of(
              "\\x09[\\x00\\x02\\x04][\\x04\\x06]\\x00..[\\x00\\x10]",
              "a sheet in the format of Excel 2, 3 or 4; save it as .xlsx or CSV"),
          of("%PDF", "a PDF document; export its table as CSV"),
          image("\\x89PNG", "PNG"),
          image("\\xff\\xd8\\xff", "JPEG"),
          image("GIF8[79]a", "GIF"),
          image("II[*+]\\x00|MM\\x00[*+]", "TIFF"),
          image("RIFF....WEBP", "WebP"),
          image("BM....\\x00{4}", "BMP"),
          of("7z\\xbc\\xaf", "a 7z archive" + UNPACK),
          of("Rar!\\x1a\\x07", "a RAR archive" + UNPACK),
          of("\\x1f\\x9d", "a Unix compress file (.Z)" + UNPACK),
          of("\\x04\"M\\x18", "an LZ4 file" + UNPACK),
          of("LZIP\\x01", "an lzip file" + UNPACK));

  private UnsupportedFormats() {}

  private record Signature(Pattern beginning, String description) {}

  private static Signature of(String beginning, String description) {
    return new Signature(Pattern.compile(beginning, Pattern.DOTALL), description);
  }

  private static Signature campbell(String type) {
    return of(
        "\"" + type + "\",",
        "a binary table of a Campbell Scientific logger (%s); convert it to TOA5 with CardConvert, or have the logger write TOA5"
            .formatted(type));
  }

  private static Signature image(String beginning, String type) {
    return of(beginning, "a " + type + " image, not observations; check the file name");
  }

  /**
   * What an input is and what to do with it; null if it is none of these formats.
   *
   * @param head its first bytes, one character each
   */
  static @Nullable String describe(String head) {
    for (Signature signature : SIGNATURES) {
      if (signature.beginning.matcher(head).lookingAt()) {
        return signature.description;
      }
    }
    return null;
  }
}
