package org.mesohub.observation.rules;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Calms;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.EditScope;

/**
 * A flag, an adjustment, an estimate or a join, prepared for reads. A join changes no value, but
 * restarts the counters of gauges. Thread-safe.
 */
final class Rule {
  static final Comparator<Rule> ORDER = Comparator.comparingInt(rule -> rule.order);

  final Edit edit;
  final Target target;
  final int targetNumber;

  /** Null for a station that was never renamed. */
  final @Nullable EditScope scope;

  /** The times of all rows that it may cover. */
  final TimeRange reach;

  /** The hash of its id. */
  final long hashHigh;

  final long hashLow;

  private final int order;
  private final Map<Column, TimedAdjustment> byColumn = new ConcurrentHashMap<>(2);

  /**
   * @param order its position in {@link Edit#ORDER}
   * @param ids identifies the renames on which its scope depends
   */
  Rule(
      Edit edit,
      int order,
      Target target,
      int targetNumber,
      @Nullable EditScope scope,
      String ids) {
    this.scope = scope;
    this.edit = edit;
    this.order = order;
    this.target = target;
    this.targetNumber = targetNumber;
    this.reach = RulePeriod.reach(edit);
    // New seeds invalidate cached results and exports when rules are applied in another way.
    this.hashHigh = hash(edit.revision() + ids, 7);
    this.hashLow = hash(edit.revision() + ids, 8);
  }

  /** Applies a step of SplitMix64 for each character. Ids are random, so it need not be secure. */
  static long hash(String id, long seed) {
    long hash = seed * 0x9e3779b97f4a7c15L;
    for (int i = 0; i < id.length(); i++) {
      hash += id.charAt(i) + 0x9e3779b97f4a7c15L;
      hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
      hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
      hash ^= hash >>> 31;
    }
    return hash;
  }

  /** The bounds of values that it covers. A flag may remove those at the bounds. */
  Bounds apply(Bounds before, Column column) {
    try {
      return adjusts() ? adjustment(column).apply(before) : before.union(before);
    } catch (InapplicableRuleException e) {
      return Bounds.UNKNOWN; // reading the values reports it
    }
  }

  /** Whether it covers a column, or is a flag that may cover the calms of that direction. */
  boolean concerns(Column column) {
    return target.covers(column)
        || (!adjusts()
            && !Calms.speedOf(column.variable()).isEmpty()
            && target.mayChange(column.variable()));
  }

  /** Whether it covers rows of a station with one of the ids that are related to its own. */
  boolean concerns(StationKey current) {
    return scope == null || scope.stations().contains(current);
  }

  /** See {@link EditScope#isPartial}. */
  boolean isPartial() {
    return scope != null && scope.isPartial();
  }

  boolean isOfDays() {
    return edit.change() instanceof Change.Rule rule && rule.isOfDays();
  }

  boolean joins() {
    return edit.change() instanceof Change.Rename;
  }

  boolean adjusts() {
    return edit.change() instanceof Change.Adjust;
  }

  boolean estimates() {
    return edit.change() instanceof Change.Estimate;
  }

  /** The value of an estimate in the unit of a column; null if that is of another quantity. */
  @Nullable Decimal estimate(Column column) {
    var estimate = (Change.Estimate) edit.change();
    BigDecimal value = estimate.value().setScale(Math.max(0, estimate.value().scale()));
    return Units.convertible(estimate.unit(), column.unit())
        ? Units.convert(
            new Decimal(value.unscaledValue().longValueExact(), value.scale()),
            estimate.unit(),
            column.unit())
        : null;
  }

  /** Throws {@link InapplicableRuleException}. */
  TimedAdjustment adjustment(Column column) {
    var adjust = (Change.Adjust) edit.change();
    try {
      return byColumn.computeIfAbsent(column, one -> new TimedAdjustment(adjust, one));
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new InapplicableRuleException(
          ("adjustment %s of %s has the unit '%s', and cannot be applied to %s in '%s'; withdraw it"
                  + " with 'mesohub adjust --withdraw %1$s', leave such values out with --qc remove, or read the raw values")
              .formatted(
                  edit.id(), edit.station(), adjust.unit(), column.variable(), column.unit()));
    }
  }
}
