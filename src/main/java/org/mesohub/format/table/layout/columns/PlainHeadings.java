package org.mesohub.format.table.layout.columns;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.heading.AmbiguousHeadings;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.Synonyms;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;

/** What the rest of a plain table adds to the meaning of one of its headings. */
public final class PlainHeadings {
  /** A unit with a factor: "10s deg", "0.1 mm", "tenths of °C". */
  private static final Pattern SCALED =
      Pattern.compile("(?i)(?:(10'?s|tens)|0[.,]1|1/10|tenths)(?: of)? ?([^0-9\\s].*)");

  private static final Pattern FLUXNET =
      Pattern.compile("(?:P|PA|WS|VPD|[SL]W_IN)_F(?:_.*)?|TA_F_.*|TIMESTAMP_START");
  private static final Set<String> UNIT_ROW = Set.of("unit", "units", "einheit");
  static final Set<String> MEAN = Set.of("avg", "average", "mean", "media", "moyenne", "mittlere");
  private static final Set<String> ABSOLUTE = Set.of("highest", "lowest");
  private static final String GUST = "wind_speed_of_gust";

  private final Table table;
  private final RowPeriod period;
  private @Nullable Boolean hasGusts;

  /** The row of units above the heading; empty for none. */
  private final List<String> unitsAbove;

  public PlainHeadings(Table table, RowPeriod period) {
    this.table = table;
    this.period = period;
    List<TableRow> above = table.preamble();
    List<String> cells = above.isEmpty() ? List.of() : above.getLast().cells();
    this.unitsAbove =
        cells.stream().anyMatch(cell -> UNIT_ROW.contains(cell.toLowerCase(Locale.ROOT)))
            ? cells
            : List.of();
  }

  /** A column's heading with a unit from the row above, and without the factor of its unit. */
  public Heading heading(int index) {
    Heading heading = table.heading(index);
    if (index < unitsAbove.size() && table.unit(index).isEmpty()) {
      return Heading.of(heading.text(), unitsAbove.get(index));
    }
    Matcher scaled = SCALED.matcher(heading.unit());
    if (!scaled.matches()) {
      return heading;
    }
    Heading plain = Heading.of(heading.name(), scaled.group(2));
    return Synonyms.column(plain, period != RowPeriod.INSTANT).isPresent() ? plain : heading;
  }

  public static boolean isScaled(Heading heading) {
    return SCALED.matcher(heading.unit()).matches();
  }

  /** By what the cells must be multiplied to have the unit of {@link #heading}. */
  public static BigDecimal factor(Heading heading) {
    Matcher scaled = SCALED.matcher(heading.unit());
    return !scaled.matches()
        ? BigDecimal.ONE
        : scaled.group(1) == null ? new BigDecimal("0.1") : BigDecimal.TEN;
  }

  /** Corrects what a heading says alone. */
  public ColumnGuess inContext(Heading heading, ColumnGuess alone) {
    ColumnGuess guess = alone.isKnown() ? alone : synonym(heading, alone);
    if (guess.basis() != Basis.NAME) {
      return guess;
    }
    Column column = guess.column();
    if (heading.text().equals("TA_F")
        && table.names().stream().anyMatch(FLUXNET.asMatchPredicate())) {
      return guess.with(column.withUnit(HeadingVocabulary.UNKNOWN_UNIT));
    }
    if (isOtherStatistic(heading, column)) {
      return ColumnGuess.unknown(heading);
    }
    if (column.variable().equals(GUST) && AmbiguousHeadings.isMaximumWind(heading) && hasGusts()) {
      return guess.with(column.withVariable("wind_speed_maximum"));
    }
    return guess;
  }

  private ColumnGuess synonym(Heading heading, ColumnGuess unknown) {
    return Synonyms.column(heading, period != RowPeriod.INSTANT)
        .filter(
            column -> !column.variable().equals(PlainNames.PRECIPITATION) || !isLiquidPart(heading))
        .map(column -> new ColumnGuess(column, Basis.NAME))
        .orElse(unknown);
  }

  /** Beside precipitation, rain is only a part of it. */
  private boolean isLiquidPart(Heading heading) {
    return heading.key().contains("rain")
        && table.headings().stream().anyMatch(other -> other.key().contains("precip"));
  }

  /** A month's "tmax" is usually the mean of its daily maxima, and "average rain" a normal. */
  private boolean isOtherStatistic(Heading heading, Column column) {
    boolean isExtreme = column.variable().endsWith("imum");
    if (period == RowPeriod.INSTANT
        || !(isExtreme || column.variable().equals(PlainNames.PRECIPITATION))) {
      return false;
    }
    return period == RowPeriod.MONTH && isExtreme
        ? heading.words().stream().noneMatch(ABSOLUTE::contains)
        : heading.words().stream().anyMatch(MEAN::contains);
  }

  private boolean hasGusts() {
    if (hasGusts == null) {
      hasGusts =
          table.headings().stream()
              .filter(other -> !AmbiguousHeadings.isMaximumWind(other))
              .flatMap(other -> Synonyms.column(other, period != RowPeriod.INSTANT).stream())
              .anyMatch(column -> column.variable().equals(GUST));
    }
    return hasGusts;
  }
}
