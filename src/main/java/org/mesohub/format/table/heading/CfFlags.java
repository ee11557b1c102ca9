package org.mesohub.format.table.heading;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Verdict;

/**
 * A column of quality flags with their verdicts, made from the flag variables of a file that
 * follows CF (sections 3.4 and 3.5).
 */
public final class CfFlags {
  private static final String ANCILLARY = "ancillary_variables";
  private static final String MEANINGS = "flag_meanings";
  private static final String VALUES = "flag_values";
  private static final String MASKS = "flag_masks";

  /** The attributes that describe flags, besides {@code standard_name}. */
  public static final Set<String> ATTRIBUTES = Set.of(ANCILLARY, MEANINGS, VALUES, MASKS);

  private static final Pattern GAP = Pattern.compile("[\\s,]+");
  private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,18}(\\.0*)?");
  private static final Pattern AGGREGATE = Pattern.compile("(?i)aggregate|_agg\\b|rollup");

  /** Most codes of a scheme that has verdicts; each cell is compared with all of them. */
  private static final int CODES_MAX = 1_024;

  /** The scheme of a QARTOD variable that states none. */
  private static final Map<String, String> QARTOD =
      Map.of(VALUES, "1 2 3 4 9", MEANINGS, "pass not_evaluated suspect fail missing");

  /**
   * A variable of the file.
   *
   * @param attribute by name, its values separated by spaces; empty if there is none
   */
  public record Source(String name, UnaryOperator<String> attribute) {
    private List<String> list(String key) {
      return Stream.of(GAP.split(attribute.apply(key))).filter(one -> !one.isEmpty()).toList();
    }

    public boolean isFlags() {
      return !list(MEANINGS).isEmpty()
          || attribute.apply("standard_name").endsWith("_flag")
          || !FlagHeadings.flagged(Heading.of(name)).isEmpty();
    }
  }

  /** The meanings of the codes of the variable at a position; its masks or values may be empty. */
  private record Scheme(
      int position, List<Verdict> verdicts, List<String> values, List<String> masks) {
    static Scheme of(int position, Source source) {
      boolean isQartod =
          source.list(MEANINGS).isEmpty()
              && (source.name + source.attribute.apply("standard_name"))
                  .matches("(?is).*(qartod|(test|aggregate)_quality_flag).*");
      Source stated =
          isQartod ? new Source(source.name, key -> QARTOD.getOrDefault(key, "")) : source;
      List<Verdict> verdicts = stated.list(MEANINGS).stream().map(Verdict::ofWords).toList();
      List<String> values = stated.list(VALUES).stream().map(CfFlags::plain).toList();
      List<String> masks = stated.list(MASKS).stream().map(CfFlags::plain).toList();
      boolean isAligned =
          verdicts.size() <= CODES_MAX
              && Stream.of(values, masks)
                  .allMatch(one -> one.isEmpty() || one.size() == verdicts.size())
              && (masks.isEmpty()
                  ? !values.isEmpty()
                  : Stream.concat(values.stream(), masks.stream())
                      .allMatch(WHOLE.asMatchPredicate()));
      return new Scheme(position, isAligned ? verdicts : List.of(), values, masks);
    }

    Verdict verdict(String code) {
      if (verdicts.isEmpty() || masks.isEmpty()) {
        int index = verdicts.isEmpty() ? -1 : values.indexOf(code);
        return index < 0 ? Verdict.UNKNOWN : verdicts.get(index);
      }
      if (!WHOLE.matcher(code).matches()) {
        return Verdict.UNKNOWN;
      }
      long bits = Long.parseLong(code);
      Verdict verdict = Verdict.PASSED;
      for (int i = 0; i < masks.size() && verdict != Verdict.FAILED; i++) {
        long masked = bits & Long.parseLong(masks.get(i));
        boolean applies = values.isEmpty() ? masked != 0 : masked == Long.parseLong(values.get(i));
        verdict = applies && verdicts.get(i) != Verdict.PASSED ? verdicts.get(i) : verdict;
      }
      return verdict;
    }
  }

  public final String heading;

  /** The position of the variable that has these flags; under a mapping, that of the flags. */
  public final int flagged;

  /** The position of the variable that this column replaces; -1 if it is added. */
  private final int replaced;

  private final List<Scheme> schemes;

  private CfFlags(String heading, int flagged, int replaced, List<Scheme> schemes) {
    this.flagged = flagged;
    this.heading = heading;
    this.replaced = replaced;
    this.schemes = schemes;
  }

  /**
   * The columns of flags among some variables: {@code NAME_qc} for each variable that has flags.
   *
   * @param isMapped whether a mapping names the columns: each flag variable then keeps its name
   * @param isRenamed by position, whether the heading of a variable no longer links it to flags
   */
  public static List<CfFlags> of(List<Source> variables, boolean isMapped, IntPredicate isRenamed) {
    Map<String, Integer> positions = new HashMap<>();
    Map<List<String>, List<Integer>> byStem = new HashMap<>();
    for (int i = 0; i < variables.size(); i++) {
      positions.put(variables.get(i).name, i);
      List<String> stem = FlagHeadings.flagged(Heading.of(variables.get(i).name));
      if (!stem.isEmpty()) {
        byStem.computeIfAbsent(stem, any -> new ArrayList<>()).add(i);
      }
    }
    List<CfFlags> columns = new ArrayList<>();
    Map<Integer, Boolean> isFlags = new HashMap<>();
    Map<Integer, Scheme> schemes = new HashMap<>();
    for (int position = 0; position < variables.size(); position++) {
      Source variable = variables.get(position);
      boolean needsLink = isRenamed.test(position);
      List<Scheme> own =
          Stream.concat(
                  variable.list(ANCILLARY).stream()
                      .flatMap(n -> Stream.ofNullable(positions.get(n))),
                  byStem.getOrDefault(Heading.of(variable.name).words(), List.of()).stream()
                      .filter(i -> needsLink || !variables.get(i).list(MEANINGS).isEmpty()))
              .distinct()
              .filter(i -> isFlags.computeIfAbsent(i, at -> variables.get(at).isFlags()))
              .map(i -> schemes.computeIfAbsent(i, at -> Scheme.of(at, variables.get(at))))
              .toList();
      if (!own.isEmpty() && !isMapped && !OwnNames.KEYS.contains(variable.name)) {
        String heading = variable.name + VariableDictionary.FLAGS;
        int replaced =
            IntStream.range(0, variables.size())
                .filter(i -> variables.get(i).name.equalsIgnoreCase(heading))
                .findFirst()
                .orElse(-1);
        columns.add(new CfFlags(heading, position, replaced, decisive(own, variables)));
      }
    }
    if (isMapped) {
      schemes.forEach(
          (i, one) -> columns.add(new CfFlags(variables.get(i).name, i, i, List.of(one))));
    }
    return columns;
  }

  /** The entries of a file's variables, with those of the columns of flags in their positions. */
  public static <T> List<T> merged(
      List<T> variables, List<CfFlags> flags, Function<CfFlags, T> entry) {
    List<T> all = flags.isEmpty() ? variables : new ArrayList<>(variables);
    for (CfFlags column : flags) {
      if (column.replaced < 0) {
        all.add(entry.apply(column));
      } else {
        all.set(column.replaced, entry.apply(column));
      }
    }
    return all;
  }

  /** Whether the variable at a position is one of those that these flags are made from. */
  public boolean reads(int position) {
    return schemes.stream().anyMatch(scheme -> scheme.position == position);
  }

  /** QARTOD's aggregate flag overrules those of the single tests. */
  private static List<Scheme> decisive(List<Scheme> schemes, List<Source> variables) {
    for (Scheme scheme : schemes) {
      Source source = variables.get(scheme.position);
      if (AGGREGATE.matcher(source.name + " " + source.attribute.apply("standard_name")).find()) {
        return List.of(scheme);
      }
    }
    return schemes;
  }

  /** A whole number without a fraction of zeros; any other code as it stands. */
  public static String plain(String code) {
    return code.indexOf('.') > 0 && WHOLE.matcher(code).matches()
        ? new BigDecimal(code).toBigInteger().toString()
        : code;
  }

  /**
   * The flag of a row: the first that fails, or else the first; empty if there is none.
   *
   * @param cells by position of the variable; empty or NaN where it has no value
   */
  public String flag(IntFunction<String> cells) {
    @Nullable String first = null;
    for (Scheme scheme : schemes) {
      String code = plain(cells.apply(scheme.position));
      if (!code.isEmpty() && !code.equals("NaN")) {
        Verdict verdict = scheme.verdict(code);
        if (verdict == Verdict.FAILED) {
          return verdict.flag(code);
        }
        first = first == null ? verdict.flag(code) : first;
      }
    }
    return first == null ? "" : first;
  }
}
