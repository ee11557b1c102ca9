package org.mesohub.format.source.nccsv;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.cf.ValidRange;
import org.mesohub.format.text.FieldText;

/** A variable of an NCCSV file: the attributes that affect its values, and their decoding. */
final class NccsvVariable {
  static final String SCALAR = "*SCALAR*";
  static final String TYPE = "*DATA_TYPE*";

  /** The attributes that are kept, besides those of flags and of {@code CfVariable}. */
  static final Set<String> ATTRIBUTES =
      Set.of(
          SCALAR,
          TYPE,
          "units",
          "_FillValue",
          "missing_value",
          "scale_factor",
          "add_offset",
          "cf_role",
          "valid_range",
          "valid_min",
          "valid_max",
          "time_zone",
          "calendar");

  private static final Pattern TYPED_NUMBER =
      Pattern.compile("(NaN|[-+]?[0-9.,]++(?:[eE][-+]?[0-9]++)?)(?:u?[bsiL]|[fd])");
  private static final Pattern CHAR = Pattern.compile("(?s)'(.)'");
  private static final int NUMBER_CHARS_MAX = 64;
  private static final int SCALE_MAX = 400;

  final String name;
  private final Map<String, List<String>> attributes = new HashMap<>();

  /** Whether numbers may have a decimal comma. */
  private final boolean allowsComma;

  private String type = "";
  private List<String> missingTexts = List.of();
  private List<BigDecimal> missingNumbers = List.of();
  private @Nullable BigDecimal factor;
  private @Nullable BigDecimal offset;
  private @Nullable ValidRange range;
  private boolean hasInvalid;

  NccsvVariable(String name, boolean allowsComma) {
    this.name = name;
    this.allowsComma = allowsComma;
  }

  void set(String attribute, List<String> values) {
    attributes.put(attribute, values);
  }

  /** The first value of an attribute; empty if there is none. */
  String text(String attribute) {
    List<String> values = attributes.getOrDefault(attribute, List.of());
    return values.isEmpty() ? "" : Escapes.decode(values.get(0));
  }

  /** All values of an attribute without their type suffixes, separated by spaces. */
  String list(String attribute) {
    return attributes.getOrDefault(attribute, List.of()).stream()
        .map(value -> CHAR.matcher(withoutSuffix(Escapes.decode(value))).replaceAll("$1"))
        .collect(Collectors.joining(" "));
  }

  boolean isScalar() {
    return attributes.containsKey(SCALAR);
  }

  /** The value of a scalar, as a cell of the data section would have it. */
  String scalar() {
    String value = attributes.getOrDefault(SCALAR, List.of()).stream().findFirst().orElse("");
    return isText() ? value : withoutSuffix(value);
  }

  boolean isText() {
    return type.equals("string") || type.equals("char");
  }

  /** Evaluates the attributes, after the last of them. */
  void complete() {
    type = text(TYPE).toLowerCase(Locale.ROOT);
    if (type.isEmpty() && isScalar()) {
      String value = text(SCALAR);
      if (TYPED_NUMBER.matcher(value).matches()) {
        type = value.endsWith("f") ? "float" : "double";
      } else {
        type = CHAR.matcher(value).matches() ? "char" : "string";
      }
    }
    List<String> codes =
        Stream.of("_FillValue", "missing_value")
            .flatMap(attribute -> attributes.getOrDefault(attribute, List.of()).stream())
            .toList();
    missingTexts = codes.stream().map(this::decodeText).toList();
    missingNumbers =
        codes.stream().flatMap(code -> Stream.ofNullable(number(withoutSuffix(code)))).toList();
    factor = packing("scale_factor", BigDecimal.ONE);
    offset = packing("add_offset", BigDecimal.ZERO);
    List<String> limits =
        Stream.of("valid_range", "valid_min", "valid_max")
            .flatMap(attribute -> attributes.getOrDefault(attribute, List.of()).stream())
            .toList();
    if (!limits.isEmpty()) {
      range =
          new ValidRange(
              limit("valid_range", 0, limit("valid_min", 0, Double.NEGATIVE_INFINITY)),
              limit("valid_range", 1, limit("valid_max", 0, Double.POSITIVE_INFINITY)),
              !Set.of("float", "double").contains(type)
                  && limits.stream().allMatch(one -> one.endsWith("f") || one.endsWith("d")));
    }
  }

  private double limit(String attribute, int index, double otherwise) {
    List<String> values = attributes.getOrDefault(attribute, List.of());
    BigDecimal value = index < values.size() ? number(withoutSuffix(values.get(index))) : null;
    return value == null ? otherwise : stored(value);
  }

  /** A number in the variable's precision. */
  private double stored(BigDecimal value) {
    return type.equals("float") ? value.floatValue() : value.doubleValue();
  }

  /** Whether a value was outside the valid range. */
  boolean hasInvalid() {
    return hasInvalid;
  }

  /** Null if the attribute changes nothing. */
  private @Nullable BigDecimal packing(String attribute, BigDecimal neutral) {
    String text = text(attribute);
    BigDecimal value = text.isEmpty() ? neutral : number(withoutSuffix(text));
    if (value == null) {
      throw new FormatException(
          "the %s %s of the NCCSV variable %s is not a number; correct it"
              .formatted(attribute, FieldText.quote(text), FieldText.quote(name)));
    }
    return value.compareTo(neutral) == 0 ? null : value.stripTrailingZeros();
  }

  /**
   * The value of a cell, without escapes, suffix and packing; an unreadable number as it stands.
   */
  String decode(String cell) {
    if (isText()) {
      String text = decodeText(cell);
      return missingTexts.contains(text) ? "" : text;
    }
    String digits = cell.endsWith("L") ? withoutSuffix(cell) : cell;
    boolean isPacked = factor != null || offset != null;
    BigDecimal value =
        isPacked || range != null || !missingNumbers.isEmpty() ? number(digits) : null;
    if (value == null) {
      return digits;
    }
    if (isMissing(value)) {
      return "NaN";
    }
    BigDecimal scaled = factor == null ? value : value.multiply(factor);
    BigDecimal unpacked = offset == null ? scaled : scaled.add(offset);
    if (range != null && range.excludes(stored(value), unpacked.doubleValue())) {
      hasInvalid = true;
      return "NaN";
    }
    return isPacked ? unpacked.toPlainString() : digits;
  }

  /** Compares in the variable's precision: a float may be written with more or fewer digits. */
  private boolean isMissing(BigDecimal value) {
    for (BigDecimal code : missingNumbers) {
      boolean same =
          switch (type) {
            case "float" -> code.floatValue() == value.floatValue();
            case "double" -> code.doubleValue() == value.doubleValue();
            default -> code.compareTo(value) == 0;
          };
      if (same) {
        return true;
      }
    }
    return false;
  }

  private String decodeText(String value) {
    String text = Escapes.decode(value);
    if (!type.equals("char")) {
      return text;
    }
    String bare = CHAR.matcher(text).matches() ? text.substring(1, text.length() - 1) : text;
    return bare.equals("\uFFFF") ? "" : bare;
  }

  private static String withoutSuffix(String value) {
    Matcher typed = TYPED_NUMBER.matcher(value);
    return typed.matches() ? typed.group(1) : value;
  }

  /** Null for a text that is no number. */
  @Nullable BigDecimal number(String text) {
    if (text.isEmpty() || text.length() > NUMBER_CHARS_MAX || text.equals("NaN")) {
      return null;
    }
    try {
      var value = new BigDecimal(allowsComma ? text.replace(',', '.') : text);
      return Math.abs((long) value.scale()) > SCALE_MAX ? null : value;
    } catch (NumberFormatException e) {
      return null;
    }
  }
}
