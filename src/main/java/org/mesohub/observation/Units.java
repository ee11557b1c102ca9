package org.mesohub.observation;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.mesohub.Internal;

/**
 * Units by UCUM code, and conversion between those of one quantity. Definitions are exact fractions
 * (UCUM, Unified Code for Units of Measure, 2.1); the inch of mercury is the conventional one of
 * the standard atmosphere (13,595.1 kg/m3 at 9.80665 m/s2: 3386.388640341 Pa), which differs from
 * UCUM's rounded figure by 3 parts in a million but makes 29.92 inHg mean 1013.2 hPa. Thread-safe.
 */
public final class Units {
  /** Digits that a converted {@link Decimal} has beyond those of its source, at least. */
  private static final int EXTRA_DIGITS = 2;

  /** Most of them: a millimetre in kilometres. */
  private static final int EXTRA_DIGITS_MAX = 6;

  private static final BigInteger DECIMAL_END = BigInteger.TEN.pow(18);
  private static final long DIGITS_END = DECIMAL_END.longValueExact();
  private static final Map<String, Unit> UNITS = new HashMap<>();
  private static final Map<String, String> NAMES = new HashMap<>();
  private static final Map<String, Conversion> CONVERSIONS = new ConcurrentHashMap<>();

  /** Code, quantity, numerator, denominator, offset and other names of each {@link Unit}. */
  @Internal
  public static final String TABLE =
      """
      K         | temperature      | 1              | 1       | 0      | kelvin, degk, degree_k
      Cel       | temperature      | 1              | 1       | 273.15 | c, degc, celsius, degree_c, °c, deg c, degrees c
      [degF]    | temperature      | 5              | 9       | 459.67 | f, degf, fahrenheit, degree_f, °f, deg f, degrees f
      m/s       | speed            | 1              | 1       | 0      | mps, ms-1, m s-1, mpers, m/sec, meter/sec, meter/second, meters/sec, meters/second
      km/h      | speed            | 1000           | 3600    | 0      | kph, kmh, kmph, km/hr, kilometers/hour
      [kn_i]    | speed            | 1852           | 3600    | 0      | kt, kts, kn, knot, knots
      [mi_i]/h  | speed            | 1609.344       | 3600    | 0      | mph, mi/h, miles/hour, miles per hour
      mm/h      | speed            | 1              | 3600000 | 0      | mm/hr, mm h-1
      cm/h      | speed            | 1              | 360000  | 0      | cm/hr
      [in_i]/h  | speed            | 0.0254         | 3600    | 0      | in/h, in/hr
      Pa        | pressure         | 1              | 1       | 0      | pascal, pascals
      hPa       | pressure         | 100            | 1       | 0      | hectopascal
      kPa       | pressure         | 1000           | 1       | 0      | kilopascal
      mbar      | pressure         | 100            | 1       | 0      | mb, millibar, millibars
      [in_i'Hg] | pressure         | 3386.388640341 | 1       | 0      | inhg, in_hg, in hg
      mm[Hg]    | pressure         | 133.322387415  | 1       | 0      | mmhg
      m         | length           | 1              | 1       | 0      | meter, metre, meters, metres
      km        | length           | 1000           | 1       | 0      | kilometer, kilometre
      cm        | length           | 0.01           | 1       | 0      | centimeter, centimetre, centimeters
      mm        | length           | 0.001          | 1       | 0      | millimeter, millimetre, millimeters
      [in_i]    | length           | 0.0254         | 1       | 0      | in, inch, inches
      [ft_i]    | length           | 0.3048         | 1       | 0      | ft, foot, feet
      [mi_i]    | length           | 1609.344       | 1       | 0      | mi, mile, miles, statute miles
      [nmi_i]   | length           | 1852           | 1       | 0      | nmi, nautical miles
      1         | fraction         | 1              | 1       | 0      | fraction
      %         | fraction         | 0.01           | 1       | 0      | percent, pct
      V         | voltage          | 1              | 1       | 0      | volt, volts
      mV        | voltage          | 0.001          | 1       | 0      | millivolt, millivolts
      deg       | angle            | 1              | 1       | 0      | degree, degrees, °, degree_north, degree_east
      W/m2      | irradiance       | 1              | 1       | 0      | w/m^2, w/m**2, w m-2, wm-2, watt/meter2
      J/m2      | radiant exposure | 1              | 1       | 0      | j/m^2, j m-2
      kJ/m2     | radiant exposure | 1000           | 1       | 0      | kj/m^2, kj m-2
      MJ/m2     | radiant exposure | 1000000        | 1       | 0      | mj/m^2, mj m-2
      Ly        | radiant exposure | 41840          | 1       | 0      | langley, langleys
      J/cm2     | radiant exposure | 10000          | 1       | 0      | j/cm^2, j cm-2
      W.h/m2    | radiant exposure | 3600           | 1       | 0      | wh/m2, wh/m^2, wh m-2
      s         | duration         | 1              | 1       | 0      | sec
      min       | duration         | 60             | 1       | 0      | minutes
      h         | duration         | 3600           | 1       | 0      | hours
      """;

  static {
    TABLE.lines().forEach(line -> unit(line.split(" +\\| ", -1)));
  }

  private Units() {}

  /** The UCUM code that a code or an everyday name ({@code F}, {@code kts}, {@code inHg}) means. */
  public static Optional<String> code(String name) {
    return UNITS.containsKey(name)
        ? Optional.of(name)
        : Optional.ofNullable(NAMES.get(name.strip().toLowerCase(Locale.ROOT)));
  }

  /** Whether {@link #conversion} exists; the same text on both sides always does. */
  public static boolean convertible(String from, String to) {
    if (from.equals(to)) {
      return true;
    }
    Optional<String> a = code(from);
    Optional<String> b = code(to);
    return a.isPresent() && b.isPresent() && get(a.get()).quantity.equals(get(b.get()).quantity);
  }

  /**
   * The conversion between two units, by code or everyday name; for use over many values.
   *
   * @throws IllegalArgumentException for an unknown unit or units of different quantities
   */
  public static Conversion conversion(String from, String to) {
    if (from.equals(to)) {
      return Conversion.IDENTITY;
    }
    String a = known(from);
    String b = known(to);
    return CONVERSIONS.computeIfAbsent(a + ' ' + b, key -> between(a, b));
  }

  /** {@link Conversion#apply(double)} of {@link #conversion}. */
  public static double convert(double value, String from, String to) {
    return conversion(from, to).apply(value);
  }

  /** {@link Conversion#apply(Decimal)} of {@link #conversion}. */
  public static Decimal convert(Decimal value, String from, String to) {
    return conversion(from, to).apply(value);
  }

  private static Conversion between(String from, String to) {
    Unit a = get(from);
    Unit b = get(to);
    if (!a.quantity.equals(b.quantity)) {
      throw new IllegalArgumentException(
          "Cannot convert %s (%s) to %s (%s); use a unit of %s"
              .formatted(from, a.quantity, to, b.quantity, a.quantity));
    }
    // base = (x + offset) * num / den on both sides, so y = (x + a.offset) * (a / b) - b.offset
    BigInteger num = a.num.multiply(b.den);
    BigInteger den = a.den.multiply(b.num);
    BigInteger common = num.gcd(den);
    return new Conversion(a.offset, num.divide(common), den.divide(common), b.offset);
  }

  private static String known(String name) {
    return code(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "Unknown unit '%s'; use a UCUM code such as Cel, [degF], [kn_i], mbar"
                    .formatted(name)));
  }

  private static Unit get(String code) {
    return Objects.requireNonNull(UNITS.get(code));
  }

  private static void unit(String[] fields) {
    String code = fields[0];
    BigDecimal num = new BigDecimal(fields[2]);
    BigInteger den = new BigInteger(fields[3]).multiply(BigInteger.TEN.pow(num.scale()));
    UNITS.put(code, new Unit(fields[1], num.unscaledValue(), den, new BigDecimal(fields[4])));
    NAMES.put(code.toLowerCase(Locale.ROOT), code);
    for (String name : fields[5].split(", ", -1)) {
      NAMES.put(name, code);
    }
  }

  /** A unit: {@code base = (value + offset) * num / den}. */
  private record Unit(String quantity, BigInteger num, BigInteger den, BigDecimal offset) {}

  /**
   * A conversion of digits in longs: {@code (digits * slope + offset) / divisor}, from one scale to
   * the one {@link Conversion#extraDigits} finer.
   *
   * @param digitsMax greatest absolute value whose product fits
   */
  private record Line(long slope, long offset, long divisor, long digitsMax) {
    /** Fits no digits at all. */
    private static final Line NONE = new Line(0, 0, 1, -1);

    static Line of(BigDecimal slope, BigDecimal offset, BigInteger divisor) {
      try {
        BigInteger a = slope.toBigIntegerExact();
        BigInteger b = offset.toBigIntegerExact();
        BigInteger common = a.gcd(b).gcd(divisor);
        long by = a.divide(common).longValueExact();
        long plus = b.divide(common).longValueExact();
        long over = divisor.divide(common).longValueExact();
        long room = Long.MAX_VALUE / 2 - Math.abs(plus);
        return over > Long.MAX_VALUE / 2 || room < 0 ? NONE : new Line(by, plus, over, room / by);
      } catch (ArithmeticException e) {
        return NONE;
      }
    }

    /** Rounded half to even. */
    long apply(long digits) {
      long top = digits * slope + offset;
      long quotient = top / divisor;
      long twice = 2 * Math.abs(top - quotient * divisor);
      return twice > divisor || (twice == divisor && (quotient & 1) != 0)
          ? quotient + Long.signum(top)
          : quotient;
    }
  }

  /** A conversion {@code y = (x + before) * num / den - after}. */
  public static final class Conversion {
    /** Result: longs cannot hold what {@link #digits} computes. */
    public static final long NO_DIGITS = Long.MIN_VALUE;

    static final Conversion IDENTITY =
        new Conversion(BigDecimal.ZERO, BigInteger.ONE, BigInteger.ONE, BigDecimal.ZERO);

    private final BigDecimal before;
    private final BigInteger num;
    private final BigInteger den;
    private final BigDecimal after;
    private final double factorNum;
    private final double factorDen;
    private final double shift;
    private final boolean identity;
    private final int extraDigits;

    /** By scale of the source. */
    private final Line[] lines = new Line[CellState.SCALE_MAX + 1];

    private Conversion(BigDecimal before, BigInteger num, BigInteger den, BigDecimal after) {
      this.before = before;
      this.num = num;
      this.den = den;
      this.after = after;
      this.factorNum = num.doubleValue();
      this.factorDen = den.doubleValue();
      this.shift = exact(BigDecimal.ZERO, 30).doubleValue();
      this.identity = num.equals(den) && before.compareTo(after) == 0;
      this.extraDigits = extraDigits(num, den);
      BigDecimal plus =
          before.multiply(new BigDecimal(num)).subtract(after.multiply(new BigDecimal(den)));
      for (int scale = 0; scale < lines.length; scale++) {
        lines[scale] =
            scale + extraDigits > CellState.SCALE_MAX
                ? Line.NONE
                : Line.of(
                    new BigDecimal(num).scaleByPowerOfTen(extraDigits),
                    plus.scaleByPowerOfTen(scale + extraDigits),
                    den);
      }
    }

    /**
     * Those of the factor when it is a short decimal below a tenth, as two would leave little of a
     * small value: 3 in are 0.0762 m.
     */
    private static int extraDigits(BigInteger num, BigInteger den) {
      boolean isSmall = num.multiply(BigInteger.TEN).compareTo(den) < 0;
      for (int digits = EXTRA_DIGITS; isSmall && digits <= EXTRA_DIGITS_MAX; digits++) {
        if (num.multiply(BigInteger.TEN.pow(digits)).mod(den).signum() == 0) {
          return digits;
        }
      }
      return EXTRA_DIGITS;
    }

    /** Digits after the point that converted values have beyond those of their source. */
    public int extraDigits() {
      return extraDigits;
    }

    /** Whether values stay as they are. */
    public boolean isIdentity() {
      return identity;
    }

    /**
     * Digits of {@link #apply(Decimal)} of {@code digits * 10^-scale}, {@link #extraDigits} more
     * after the point than in the source; {@link #NO_DIGITS} for values that only that method can
     * convert. Not for an identity.
     */
    public long digits(long digits, int scale) {
      Line line = lines[scale];
      if (digits > line.digitsMax || digits < -line.digitsMax) {
        return NO_DIGITS;
      }
      long result = line.apply(digits);
      return result < DIGITS_END && result > -DIGITS_END ? result : NO_DIGITS;
    }

    /** The value in the target unit, within a few units in the last place. */
    public double apply(double value) {
      return identity ? value : value * factorNum / factorDen + shift;
    }

    /**
     * The exact value in the target unit, rounded half to even at the source's scale plus {@link
     * #extraDigits}, but at most 18 and at fewer where the digits would not fit 18 in all. An
     * identity keeps value and scale.
     *
     * @throws ArithmeticException when even the whole part has more than 18 digits
     */
    public Decimal apply(Decimal value) {
      if (identity) {
        return value;
      }
      BigDecimal x = BigDecimal.valueOf(value.unscaled(), value.scale());
      for (int scale = Math.min(CellState.SCALE_MAX, value.scale() + extraDigits);
          scale >= 0;
          scale--) {
        BigInteger y = exact(x, scale).unscaledValue();
        if (y.abs().compareTo(DECIMAL_END) < 0) {
          return new Decimal(y.longValueExact(), scale);
        }
      }
      throw new ArithmeticException(
          value + " has more than 18 digits after conversion; request it in its source unit");
    }

    private BigDecimal exact(BigDecimal x, int scale) {
      BigDecimal top =
          x.add(before).multiply(new BigDecimal(num)).subtract(after.multiply(new BigDecimal(den)));
      return top.divide(new BigDecimal(den), scale, RoundingMode.HALF_EVEN);
    }
  }
}
