package org.mesohub.observation.station;

import java.util.Comparator;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * One change to a station's records, or one rule for its values. Edits are never altered: a later
 * one overrides or withdraws them.
 *
 * @param station with an empty id in a withdrawal, which concerns its whole network
 * @param period within {@link TimeRange#ALL}, whose bounds stand for open ends
 * @param index position in its batch, from 1; 0 for the only edit
 * @param isPublic whether its note and its reason may leave the organisation
 */
public record Edit(
    StationKey station,
    TimeRange period,
    Change change,
    String reason,
    Stamp stamp,
    int index,
    boolean isPublic) {
  /** The order in which edits apply, which is the same in every cluster. */
  public static final Comparator<Edit> ORDER =
      Comparator.<Edit>comparingLong(edit -> edit.stamp.timeMicros())
          .thenComparing(edit -> edit.stamp.batch())
          .thenComparingInt(Edit::index);

  public Edit {
    isPublic &= change instanceof Change.Note || !reason.isEmpty();
  }

  /** A private edit. */
  public Edit(
      StationKey station, TimeRange period, Change change, String reason, Stamp stamp, int index) {
    this(station, period, change, reason, stamp, index, false);
  }

  /** A private edit that is not committed. */
  public Edit(StationKey station, TimeRange period, Change change, String reason) {
    this(station, period, change, reason, Stamp.NONE, 0);
  }

  /** Withdraws the edits of a network that have an id, or belong to a batch. */
  public static Edit withdrawal(String network, String target, String reason) {
    return new Edit(
        new StationKey(network, ""), TimeRange.ALL, new Change.Withdraw(target), reason);
  }

  public String id() {
    return index == 0 ? stamp.batch() : stamp.batch() + "." + index;
  }

  /** Its id, and its {@link #form}. */
  public String revision() {
    return id() + form();
  }

  /**
   * Names what an earlier release leaves out when it stores a copy: that a rename is a join, and
   * that a rule is of days, by value or more than its stand-in. Of two copies, the newer form is
   * the longer.
   */
  String form() {
    if (change instanceof Change.Rule rule) {
      return (rule.isOfDays() ? " days" : "")
          + (rule.isByValue() ? " by value" : "")
          + (rule.needsStandIn() ? " in full" : "");
    }
    return change instanceof Change.Rename rename && rename.join() != null ? " join" : "";
  }

  /** Whether a text is its id or that of its batch. */
  public boolean isNamedBy(String target) {
    return target.startsWith(stamp.batch())
        && (target.equals(stamp.batch()) || target.equals(id()));
  }

  /** Whether it is an {@link Approval} or a {@link Shift}, which puts must heed. */
  public boolean bindsPuts() {
    return Approval.of(this).isPresent() || Shift.of(this).isPresent();
  }

  public boolean overlaps(TimeRange range) {
    return !period.intersect(range).isEmpty();
  }

  public Edit stamped(Stamp other, int position) {
    return new Edit(station, period, change, reason, other, position, isPublic);
  }

  public Edit of(StationKey other) {
    return new Edit(other, period, change, reason, stamp, index, isPublic);
  }

  public Edit with(Change other) {
    return new Edit(station, period, other, reason, stamp, index, isPublic);
  }

  public Edit marked(boolean asPublic) {
    return new Edit(station, period, change, reason, stamp, index, asPublic);
  }

  /** The same for another period, as an edit that is not committed. */
  public Edit repeated(TimeRange other) {
    return new Edit(station, other, change, reason, Stamp.NONE, 0, isPublic);
  }
}
