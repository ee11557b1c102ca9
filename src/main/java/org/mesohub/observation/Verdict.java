package org.mesohub.observation;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a source's quality flag says of its value. A code alone is ambiguous: 1 is a pass in ISD and
 * a failure at Synoptic. A reader that knows the scheme therefore stores the verdict with the code,
 * as {@code failed:4}.
 */
public enum Verdict {
  PASSED,
  FAILED,
  /** The code has no known meaning, and its value is used. */
  UNKNOWN;

  private static final String PASSED_PREFIX = "passed:";
  private static final String FAILED_PREFIX = "failed:";
  private static final String MADIS_FAILED = "XQkB";
  private static final String MADIS_PASSED = "ZCSVKG";

  /** Several of Synoptic's checks, or the number that Mesohub's own /v2 gives to source flags. */
  private static final Pattern CHECKS =
      Pattern.compile("[1-9][0-9]*+(\\s*+,\\s*+[1-9][0-9]*+)++|1001");

  private static final Pattern ESTIMATE = Pattern.compile("E|(?i:estimated?([ _](value|data))?)");

  private static final Pattern WORD_GAP = Pattern.compile("[^A-Za-z]++|(?<=[a-z])(?=[A-Z])");
  private static final Pattern CLAUSE_END =
      Pattern.compile("[,;:.|()\u2013\u2014]|\\s[-/]|[-/]\\s");
  private static final Set<String> NEGATIONS = words("no not non without");
  private static final Set<String> QUALIFIERS = words("all but data probably qc quality value");
  private static final Set<String> GOOD =
      words(
          "acceptable accepted approved correct good ok okay pass passed reliable valid verified");

  /** Words that are no objection, even if negated. */
  private static final Set<String> NEUTRAL =
      words(
          "adjusted applied changed checked corrected estimated evaluated interpolated nominal none"
              + " performed provisional raw unchecked unknown untested");

  private static final Set<String> BAD =
      words(
          "bad doubtful dubious erroneous error errors fail failed failure fault faulty implausible"
              + " incorrect invalid malfunction missing nonfunctional out outlier outside poor"
              + " questionable reject rejected spike stuck suspect suspicious unreliable wrong");

  private static Set<String> words(String list) {
    return Set.of(list.split(" ", -1));
  }

  /** The stored form of a code with this verdict. */
  public String flag(String code) {
    return switch (this) {
      case PASSED -> PASSED_PREFIX + code;
      case FAILED -> FAILED_PREFIX + code;
      case UNKNOWN -> code;
    };
  }

  /** The code of a flag, without a stated verdict. */
  public static String code(String flag) {
    return stated(flag) == UNKNOWN ? flag : flag.substring(flag.indexOf(':') + 1);
  }

  /** The verdict that a flag was stored with. */
  public static Verdict stated(String flag) {
    return flag.startsWith(FAILED_PREFIX)
        ? FAILED
        : flag.startsWith(PASSED_PREFIX) ? PASSED : UNKNOWN;
  }

  /**
   * The verdict of a stored flag: the stated one, or that of a MADIS letter, of Synoptic's checks
   * or of plain words.
   *
   * @param atSynoptic whether {@link #isSynoptic} holds for the network of the row. Releases up to
   *     0.2.0 stored the numbers of Synoptic's failed checks without a verdict.
   */
  public static Verdict of(String flag, boolean atSynoptic) {
    Verdict stated = stated(flag);
    if (stated != UNKNOWN) {
      return stated;
    }
    if (isNumber(flag)) {
      return (atSynoptic && flag.charAt(0) != '0') || CHECKS.matcher(flag).matches()
          ? FAILED
          : UNKNOWN;
    }
    if (flag.length() == 1) {
      return MADIS_FAILED.contains(flag) ? FAILED : MADIS_PASSED.contains(flag) ? PASSED : UNKNOWN;
    }
    return CHECKS.matcher(flag).matches() ? FAILED : ofWords(flag);
  }

  /** Whether a stored flag says that its value is an estimate, as {@code E} does. */
  public static boolean isEstimate(String flag) {
    return ESTIMATE.matcher(code(flag)).matches();
  }

  /** Whether a network's id is a number, as those of Synoptic are. */
  public static boolean isSynoptic(String network) {
    return isNumber(network);
  }

  private static boolean isNumber(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return !text.isEmpty();
  }

  /**
   * The verdict of a plain word, or of a phrase of CF's {@code flag_meanings} such as {@code
   * probably_bad_data}. An objection counts anywhere, and approval only at the start: {@code
   * below_valid_range} is unknown. A negation lasts to the end of its clause, or until a verdict
   * directly follows one of another kind, as in {@code no_errors_ok}.
   */
  public static Verdict ofWords(String text) {
    Verdict verdict = UNKNOWN;
    boolean negated = false;
    boolean atStart = true;
    String previous = "";
    for (String part : WORD_GAP.split(CLAUSE_END.matcher(text).replaceAll(" but "), -1)) {
      String word = part.toLowerCase(Locale.ROOT);
      negated &= !endsNegation(previous, word);
      previous = word;
      if (NEGATIONS.contains(word)) {
        negated = true;
      } else if (negated ? GOOD.contains(word) : BAD.contains(word)) {
        return FAILED;
      } else if (!word.isEmpty() && !QUALIFIERS.contains(word)) {
        boolean approves = GOOD.contains(word) || NEUTRAL.contains(word) || BAD.contains(word);
        verdict = atStart && approves ? PASSED : verdict;
        atStart = false;
      }
    }
    return verdict;
  }

  private static boolean endsNegation(String previous, String word) {
    return word.equals("but")
        || (BAD.contains(previous) && GOOD.contains(word))
        || (NEUTRAL.contains(previous) && BAD.contains(word));
  }
}
