package org.mesohub.observation;

import java.text.Normalizer;
import java.util.regex.Pattern;

/** The names under which a file's own columns are stored. */
public final class CustomNames {
  private static final Pattern ACCENTS = Pattern.compile("\\p{M}+");
  private static final Pattern NO_NAME = Pattern.compile("[^\\p{L}0-9_]+");
  private static final int NAME_CHARS_MAX = 64;

  private CustomNames() {}

  /** The variable of a heading without its unit: {@code Door_state} for {@code Door state}. */
  public static String of(String heading) {
    String id = NO_NAME.matcher(withoutAccents(heading.strip())).replaceAll("_");
    return id.isEmpty() ? "_" : id.substring(0, Math.min(id.length(), NAME_CHARS_MAX));
  }

  public static String withoutAccents(String text) {
    String decomposed = Normalizer.normalize(text.replace('º', '°'), Normalizer.Form.NFKD);
    return ACCENTS.matcher(decomposed).replaceAll("").replace("ß", "ss");
  }
}
