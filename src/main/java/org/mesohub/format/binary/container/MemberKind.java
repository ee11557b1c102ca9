package org.mesohub.format.binary.container;

import java.util.Locale;
import java.util.regex.Pattern;

/** What the path of a file in an archive says about its content. */
enum MemberKind {
  /** Added by an operating system or a file manager. */
  SYSTEM,
  /** Accompanies the data: documentation, pictures, checksums. */
  DOCUMENT,
  DATA;

  private static final Pattern SYSTEM_NAME =
      Pattern.compile("\\._.*|\\.ds_store|thumbs\\.db|desktop\\.ini|~\\$.*\\.xlsx|\\.~lock\\..*#");

  private static final Pattern DOCUMENT_NAME =
      Pattern.compile(
          "(.*[-_. ])?(read_?me|licen[cs]e|copying|copyright|notice|changelog|citation|disclaimer)"
              + "([-_ ][^.]*)?(\\.(txt|text|rst|html?|cff|1st))?"
              + "|(md5|sha\\d+)sums?(\\.txt)?"
              + "|.*\\.(pdf|md|rtf|docx?|odt|pptx?|png|jpe?g|gif|svg|md5|sha\\d+|crc|sig)");

  /** Longer than the file names of any file system. */
  private static final int NAME_CHARS_MAX = 255;

  static MemberKind of(String path) {
    String lower = "/" + path.toLowerCase(Locale.ROOT).replace('\\', '/');
    String name = lower.substring(lower.lastIndexOf('/') + 1);
    if (name.length() > NAME_CHARS_MAX) {
      return DATA;
    }
    if (lower.contains("/__macosx/") || SYSTEM_NAME.matcher(name).matches()) {
      return SYSTEM;
    }
    return DOCUMENT_NAME.matcher(name).matches() ? DOCUMENT : DATA;
  }
}
