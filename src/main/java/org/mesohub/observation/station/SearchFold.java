package org.mesohub.observation.station;

import java.text.Normalizer;
import java.util.Locale;

/** Folds case and accents, so that a search for {@code tromso} finds {@code Tromsø}. */
public final class SearchFold {
  private SearchFold() {}

  /** The form in which both the query and the searched text are compared. */
  public static String of(String text) {
    if (isAscii(text)) {
      return text.toLowerCase(Locale.ROOT);
    }
    String decomposed = Normalizer.normalize(text, Normalizer.Form.NFKD).toLowerCase(Locale.ROOT);
    var folded = new StringBuilder(decomposed.length());
    for (int i = 0; i < decomposed.length(); i++) {
      char c = decomposed.charAt(i);
      // Only the block of diacritics: the marks of other scripts are vowels or change the letter.
      if (c < 0x300 || c > 0x36f) {
        folded.append(base(c));
      }
    }
    return folded.toString();
  }

  private static boolean isAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > 0x7f) {
        return false;
      }
    }
    return true;
  }

  /** Replaces the characters that Unicode does not decompose. */
  private static String base(char c) {
    return switch (c) {
      case 'ß' -> "ss";
      case 'æ' -> "ae";
      case 'œ' -> "oe";
      case 'þ' -> "th";
      case 'ø' -> "o";
      case 'ł' -> "l";
      case 'đ', 'ð' -> "d";
      case 'ħ' -> "h";
      case 'ı' -> "i";
      case 'ŋ' -> "n";
      case 'ŧ' -> "t";
      case 'ς' -> "σ";
      case '‘', '’', 'ʻ', 'ʼ' -> "'";
      default -> String.valueOf(c);
    };
  }
}
