package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Predicate;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.RevertDiff;

/** Lists and reverts the commits of this cluster. Failures are {@link ApiException}s. */
public interface Commits {
  /** Maximum number of commits in a page. */
  int LIMIT_MAX = 1_000;

  /** Fails both operations as INVALID. */
  Commits NONE =
      new Commits() {
        @Override
        public Future<Page> list(Filter filter) {
          return unsupported();
        }

        @Override
        public Future<Reverted> revert(Revert request) {
          return unsupported();
        }

        private <T> Future<T> unsupported() {
          return Future.failedFuture(
              ApiException.invalid("this node cannot list or revert commits"));
        }
      };

  /** Lists the newest commits that match. */
  Future<Page> list(Filter filter);

  /** Undoes a commit, a put or a source with one new commit. Idempotent. */
  Future<Reverted> revert(Revert request);

  /**
   * Which commits to list. Empty texts match anything.
   *
   * @param last inclusive, like {@code first}
   * @param times when they were committed
   * @param limit commits, 1 to {@link #LIMIT_MAX}
   * @param networks a put that touches another network is omitted. For commits without known
   *     networks, such as objects, it is tested with the empty name.
   */
  record Filter(
      long first,
      long last,
      TimeRange times,
      String source,
      String principal,
      String network,
      int limit,
      Predicate<String> networks,
      boolean skipFeeds) {
    public Filter {}

    /** Includes the commits of feeds. */
    public Filter(
        long first,
        long last,
        TimeRange times,
        String source,
        String principal,
        String network,
        int limit,
        Predicate<String> networks) {
      this(first, last, times, source, principal, network, limit, networks, false);
    }

    /** For a caller who may read all networks. */
    public Filter(
        long first,
        long last,
        TimeRange times,
        String source,
        String principal,
        String network,
        int limit) {
      this(first, last, times, source, principal, network, limit, any -> true);
    }

    public Filter withNetworks(Predicate<String> allowed) {
      return new Filter(first, last, times, source, principal, network, limit, allowed, skipFeeds);
    }
  }

  /**
   * Commits, newest first.
   *
   * @param next the {@code last} of the next page; 0 if no more match
   * @param recordedFrom earlier commits are not recorded
   * @param expiredUpTo changes of rows up to this commit cannot be reverted
   */
  record Page(List<Change> changes, long next, long recordedFrom, long expiredUpTo) {
    public Page {}
  }

  /**
   * A commit, or one put of a group commit.
   *
   * @param reverts what it undid, if it is a revert
   * @param revertedBy the revert that currently undoes it; 0 for none
   * @param isSideEffect whether it only completes another commit
   */
  record Change(
      long commit,
      long timeMicros,
      String kind,
      String principal,
      String source,
      String putId,
      long stored,
      long corrected,
      long unchanged,
      long rejected,
      long deleted,
      List<String> networks,
      String reverts,
      long revertedBy,
      Subject subject,
      boolean isSideEffect) {}

  /**
   * What a commit has changed, as far as that is known.
   *
   * @param stations their ids
   * @param period bounds of the times of its rows; open where they are unknown
   * @param isOfWholeDays whether those bounds are only known as UTC days
   */
  record Subject(
      List<String> stations,
      boolean hasMoreStations,
      TimeRange period,
      boolean isOfWholeDays,
      List<CorrectedSensor> sensors) {}

  /**
   * A new meaning of a heading or field, in everyday words.
   *
   * @param formerMeaning empty if unknown
   */
  record CorrectedSensor(String title, String formerMeaning, String meaning) {}

  /**
   * What to revert: a commit, a put with or without its commit, or a source. The others are 0 or
   * empty.
   *
   * @param upTo later puts of the source stay; 0 for the latest commit
   * @param networks the revert fails as FORBIDDEN if it would touch another network
   * @param curates whether the caller has {@link Right#CURATE}
   */
  record Revert(
      long commit,
      String putId,
      String source,
      long upTo,
      boolean dryRun,
      String principal,
      Predicate<String> networks,
      boolean allSources,
      boolean curates,
      boolean keepsAnswers) {
    public Revert {}

    /** Refuses a commit that puts of several sources share. */
    public Revert(
        long commit,
        String putId,
        String source,
        long upTo,
        boolean dryRun,
        String principal,
        Predicate<String> networks) {
      this(commit, putId, source, upTo, dryRun, principal, networks, false, true, false);
    }

    /** For a caller who may change all networks. */
    public Revert(
        long commit, String putId, String source, long upTo, boolean dryRun, String principal) {
      this(commit, putId, source, upTo, dryRun, principal, any -> true);
    }

    public Revert withNetworks(Predicate<String> allowed) {
      return new Revert(
          commit,
          putId,
          source,
          upTo,
          dryRun,
          principal,
          allowed,
          allSources,
          curates,
          keepsAnswers);
    }

    /** What is reverted, for messages and logs. */
    public String target() {
      if (!source.isEmpty()) {
        return "source " + source;
      }
      return putId.isEmpty() ? "commit " + commit : "put " + putId;
    }
  }

  /**
   * The outcome of a revert.
   *
   * @param commit 0 in a dry run, and if it was already reverted
   * @param basis the commit that was read
   * @param droppedDays days of the reverted commit that are no longer stored
   * @param rows bounds of the times and networks concerned
   * @param copies in a dry run, other clusters that may store such rows
   * @param edits the records and rules of stations that it undoes
   */
  record Reverted(
      long commit,
      long basis,
      boolean alreadyReverted,
      RevertDiff.Counts counts,
      long droppedDays,
      Selection rows,
      List<CopyHolder> copies,
      Repeated repeated,
      long edits,
      boolean endsCorrection) {
    public Reverted {}

    public Reverted(
        long commit,
        long basis,
        boolean alreadyReverted,
        RevertDiff.Counts counts,
        long droppedDays,
        Selection rows,
        List<CopyHolder> copies,
        Repeated repeated,
        long edits) {
      this(
          commit,
          basis,
          alreadyReverted,
          counts,
          droppedDays,
          rows,
          copies,
          repeated,
          edits,
          false);
    }

    /**
     * The same for a correction of sensors, after which more was put. The rows that later puts have
     * repeated are converted back too.
     */
    public Reverted endingCorrection() {
      var all = counts.plus(new RevertDiff.Counts(0, 0, repeated.keptRows(), 0));
      return new Reverted(
          commit,
          basis,
          alreadyReverted,
          all,
          droppedDays,
          rows,
          copies,
          new Repeated(0, List.of(), List.of(), true),
          edits,
          true);
    }

    public Reverted(
        long commit,
        long basis,
        boolean alreadyReverted,
        RevertDiff.Counts counts,
        long droppedDays,
        Selection rows,
        List<CopyHolder> copies) {
      this(
          commit,
          basis,
          alreadyReverted,
          counts,
          droppedDays,
          rows,
          copies,
          new Repeated(0, List.of(), List.of(), true),
          0);
    }

    public Reverted withCopies(List<CopyHolder> holders) {
      return new Reverted(
          commit,
          basis,
          alreadyReverted,
          counts,
          droppedDays,
          rows,
          holders,
          repeated,
          edits,
          endsCorrection);
    }
  }

  /**
   * What becomes of the cells that later puts repeated.
   *
   * @param keptRows rows that keep such cells
   * @param putAgain sources whose repeated cells may be lost, in the order of their last puts
   * @param complete whether every later put is accounted for
   */
  record Repeated(
      long keptRows, List<String> keptSources, List<String> putAgain, boolean complete) {}
}
