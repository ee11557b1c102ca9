package org.mesohub.query;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A range query.
 *
 * @param variables variables to return, by source name or dictionary id, in this order; empty for
 *     all columns
 * @param units in the form of {@link UnitChoice}; "source" for as stored
 * @param asOfCommit commit to read at; 0 for the latest
 * @param history return every version instead of the folded rows
 * @param limit most rows to return; 0 for no limit
 * @param stamped whether each row tells the origin of its newest version, so that rows with one key
 *     from several clusters can be ranked
 * @param quality what becomes of values that fail a check
 * @param versions set to return versions for a merge with other clusters
 * @param hint what the consumer does not need; every derived query drops it
 * @param deletions whether a history includes deleted versions, see {@link HistoryColumns#DELETED}
 */
public record Query(
    Selection selection,
    List<String> variables,
    String units,
    long asOfCommit,
    boolean history,
    long limit,
    boolean stamped,
    Quality quality,
    @Nullable VersionRead versions,
    ScanHint hint,
    boolean deletions) {
  /** Variables of a query that needs only keys: an empty list would return all columns. */
  public static final List<String> KEYS_ONLY = List.of("air_temperature");

  /** Without deleted versions. */
  public Query(
      Selection selection,
      List<String> variables,
      String units,
      long asOfCommit,
      boolean history,
      long limit,
      boolean stamped,
      Quality quality,
      @Nullable VersionRead versions,
      ScanHint hint) {
    this(
        selection,
        variables,
        units,
        asOfCommit,
        history,
        limit,
        stamped,
        quality,
        versions,
        hint,
        false);
  }

  /** All rows in key order. */
  public Query(
      Selection selection,
      List<String> variables,
      String units,
      long asOfCommit,
      boolean history,
      long limit,
      boolean stamped,
      Quality quality,
      @Nullable VersionRead versions) {
    this(
        selection,
        variables,
        units,
        asOfCommit,
        history,
        limit,
        stamped,
        quality,
        versions,
        ScanHint.NONE);
  }

  /** Folded rows, or their history. */
  public Query(
      Selection selection,
      List<String> variables,
      String units,
      long asOfCommit,
      boolean history,
      long limit,
      boolean stamped,
      Quality quality) {
    this(selection, variables, units, asOfCommit, history, limit, stamped, quality, null);
  }

  /** Rows without stamps. */
  public Query(
      Selection selection,
      List<String> variables,
      String units,
      long asOfCommit,
      boolean history,
      long limit) {
    this(selection, variables, units, asOfCommit, history, limit, false, Quality.KEEP);
  }

  /** The same with a stamp on each row. */
  public Query stamp() {
    return new Query(
        selection,
        variables,
        units,
        asOfCommit,
        history,
        limit,
        true,
        quality,
        versions,
        ScanHint.NONE,
        deletions);
  }

  /** The same with another way of values that fail a check. */
  public Query with(Quality other) {
    return new Query(
        selection,
        variables,
        units,
        asOfCommit,
        history,
        limit,
        stamped,
        other,
        versions,
        ScanHint.NONE,
        deletions);
  }

  /** The same with another hint. */
  public Query hinting(ScanHint other) {
    return new Query(
        selection,
        variables,
        units,
        asOfCommit,
        history,
        limit,
        stamped,
        quality,
        versions,
        other,
        deletions);
  }

  /** The same history with or without deleted versions. */
  public Query withDeletions(boolean shown) {
    return new Query(
        selection,
        variables,
        units,
        asOfCommit,
        history,
        limit,
        stamped,
        quality,
        versions,
        hint,
        shown);
  }

  /** The same for other rows. */
  public Query of(Selection other, long otherLimit) {
    return new Query(
        other,
        variables,
        units,
        asOfCommit,
        history,
        otherLimit,
        stamped,
        quality,
        versions,
        ScanHint.NONE,
        deletions);
  }

  /** All columns as stored of some rows, as of now. */
  public static Query of(Selection selection) {
    return new Query(selection, List.of(), "source", 0, false, 0);
  }

  /** The versions of the same rows, without a limit. */
  public Query asVersions(VersionRead read) {
    return new Query(selection, variables, units, 0, false, 0, true, quality, read);
  }
}
