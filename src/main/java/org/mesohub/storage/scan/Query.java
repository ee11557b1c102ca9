package org.mesohub.storage.scan;

import static org.mesohub.storage.scan.ScanHint.NONE;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.TimeRange;

/**
 * A range query. Create one with {@link #builder}: new components get no public constructor.
 *
 * @param variables variables to return, by source name or dictionary id, in this order; empty for
 *     all columns
 * @param units in the form of {@link UnitChoice}; "source" for as stored
 * @param asOfCommit commit to read at; 0 for the latest
 * @param history return every version instead of the folded rows
 * @param limit most rows to return; 0 for no limit
 * @param stamped whether each row carries the origin of its newest version, so that rows with one
 *     key from several clusters can be ranked
 * @param quality the treatment of values that fail a check
 * @param versions set to return versions for a merge with other clusters
 * @param hint what the consumer does not need; every derived query drops it
 * @param deletions whether a history includes deleted versions, see {@link HistoryColumns#DELETED}
 * @param rules what flags and adjustments do; a history ignores them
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
    boolean deletions,
    RuleMode rules) {
  @Internal
  public Query {}

  /** Variables of a query that needs only keys: an empty list would return all columns. */
  public static final List<String> KEYS_ONLY = List.of("air_temperature");

  /** Starts a query of all columns in their stored units, at the latest commit, without a limit. */
  public static Builder builder(Selection selection) {
    return new Builder(selection);
  }

  /** Returns the query that {@link #builder} starts with. */
  public static Query of(Selection selection) {
    return builder(selection).build();
  }

  /** Starts a derived query: it has every component of this one except the hint. */
  public Builder toBuilder() {
    return builder(selection)
        .variables(variables)
        .units(units)
        .asOfCommit(asOfCommit)
        .history(history)
        .limit(limit)
        .stamped(stamped)
        .quality(quality)
        .versions(versions)
        .deletions(deletions)
        .rules(rules);
  }

  /** Derives a query whose rows are stamped. */
  public Query stamp() {
    return toBuilder().stamped(true).build();
  }

  /** Derives a query with another treatment of values that fail a check. */
  public Query with(Quality other) {
    return toBuilder().quality(other).build();
  }

  /** Returns a copy with another hint. */
  public Query hinting(ScanHint other) {
    return toBuilder().hint(other).build();
  }

  /** Returns a copy, with the same hint, whose history includes or omits deleted versions. */
  public Query withDeletions(boolean shown) {
    return toBuilder().hint(hint).deletions(shown).build();
  }

  /** Returns a copy, with the same hint, of the rows that also lie in a range. */
  public Query within(TimeRange range) {
    return selecting(selection.withRange(selection.range().intersect(range)));
  }

  /** Returns a copy, with the same hint, of other rows. */
  public Query selecting(Selection other) {
    return toBuilder().selection(other).hint(hint).build();
  }

  /** Derives a query of other rows. */
  public Query of(Selection other, long otherLimit) {
    return toBuilder().selection(other).limit(otherLimit).build();
  }

  /**
   * Derives a query of the stamped versions of these rows, at the latest commit, without a limit.
   */
  public Query asVersions(VersionRead read) {
    return builder(selection)
        .variables(variables)
        .units(units)
        .stamped(true)
        .quality(quality)
        .rules(rules)
        .versions(read)
        .build();
  }

  /** Sets the components of a {@link Query} by name. Not thread-safe. */
  public static final class Builder {
    private Selection selection;
    private List<String> variables = List.of();
    private String units = "source";
    private long asOfCommit;
    private boolean history;
    private long limit;
    private boolean stamped;
    private Quality quality = Quality.KEEP;
    private @Nullable VersionRead versions;
    private ScanHint hint = NONE;
    private boolean deletions;
    private RuleMode rules = RuleMode.APPLY;

    private Builder(Selection selection) {
      this.selection = selection;
    }

    public Builder selection(Selection selection) {
      this.selection = selection;
      return this;
    }

    public Builder variables(List<String> variables) {
      this.variables = variables;
      return this;
    }

    public Builder units(String units) {
      this.units = units;
      return this;
    }

    public Builder asOfCommit(long asOfCommit) {
      this.asOfCommit = asOfCommit;
      return this;
    }

    public Builder history(boolean history) {
      this.history = history;
      return this;
    }

    public Builder limit(long limit) {
      this.limit = limit;
      return this;
    }

    public Builder stamped(boolean stamped) {
      this.stamped = stamped;
      return this;
    }

    public Builder quality(Quality quality) {
      this.quality = quality;
      return this;
    }

    public Builder versions(@Nullable VersionRead versions) {
      this.versions = versions;
      return this;
    }

    public Builder hint(ScanHint hint) {
      this.hint = hint;
      return this;
    }

    public Builder deletions(boolean deletions) {
      this.deletions = deletions;
      return this;
    }

    public Builder rules(RuleMode rules) {
      this.rules = rules;
      return this;
    }

    public Query build() {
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
          deletions,
          rules);
    }
  }
}
