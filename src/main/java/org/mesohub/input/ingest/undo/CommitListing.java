package org.mesohub.input.ingest.undo;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Commits;
import org.mesohub.input.ingest.commit.PutShares;
import org.mesohub.input.ingest.station.EditReverts;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Journal;
import org.mesohub.storage.catalog.Reversals;

/** Reads a page of the journal. */
final class CommitListing {
  /** Puts and network names after which a page ends, so that it fits into a message. */
  private static final int NAMES_MAX = 4_096;

  private CommitListing() {}

  /**
   * @param network the stored name of the filter's network
   * @param corrections see {@link CommitSubjects}
   */
  static Commits.Page page(
      CatalogueState state,
      Commits.Filter filter,
      String network,
      Function<String, Optional<Commits.Subject>> corrections) {
    var subjects = new CommitSubjects(state, corrections);
    Journal journal = state.retention().journal();
    long from = journal.records().isEmpty() ? state.commit() + 1 : journal.records().firstKey();
    List<Reversal> active = state.retention().reversals().active();
    Map<Long, Long> withdrawals = EditReverts.revertedBy(state.edits());
    List<Commits.Change> changes = new ArrayList<>();
    Feeds skipped = filter.skipFeeds() ? new Feeds(journal.all()) : null;
    int commits = 0;
    int names = 0;
    for (CommitRecord record = journal.atOrBefore(filter.last());
        record != null && record.getCommit() >= filter.first();
        record = journal.atOrBefore(record.getCommit() - 1)) {
      List<RecordedPut> puts = matching(record, filter, network, skipped);
      if (!puts.isEmpty() && (commits++ == filter.limit() || names > NAMES_MAX)) {
        return new Commits.Page(changes, record.getCommit(), from, state.floor());
      }
      for (RecordedPut put : puts) {
        Commits.Change change = change(record, put, active, withdrawals, subjects);
        changes.add(change);
        names +=
            1
                + change.networks().size()
                + change.subject().stations().size()
                + change.subject().sensors().size();
      }
    }
    return new Commits.Page(changes, 0, from, state.floor());
  }

  private static List<RecordedPut> matching(
      CommitRecord record, Commits.Filter filter, String network, @Nullable Feeds skipped) {
    if (!filter.times().contains(record.getTimeUs())
        || !(filter.principal().isEmpty() || filter.principal().equals(record.getPrincipal()))) {
      return List.of();
    }
    List<RecordedPut> puts = new ArrayList<>();
    for (RecordedPut put : record.getPutsList()) {
      List<String> touched = PutShares.networks(record, put);
      if ((filter.source().isEmpty() || filter.source().equals(Journal.source(record, put)))
          && (skipped == null || !skipped.made(record, put))
          && (network.isEmpty() || touched.contains(network))
          && (touched.isEmpty() ? List.of("") : touched).stream().allMatch(filter.networks())) {
        puts.add(put);
      }
    }
    return puts;
  }

  private static Commits.Change change(
      CommitRecord record,
      RecordedPut put,
      List<Reversal> active,
      Map<Long, Long> withdrawals,
      CommitSubjects subjects) {
    String source = Journal.source(record, put);
    String rowSource = record.getKind() == CommitRecord.Kind.PUT ? source : "";
    return new Commits.Change(
        record.getCommit(),
        record.getTimeUs(),
        record.getKind().name().toLowerCase(Locale.ROOT),
        record.getPrincipal(),
        source,
        put.getId(),
        put.getStored(),
        put.getCorrected(),
        put.getUnchanged(),
        put.getRejected(),
        put.getDeleted(),
        PutShares.networks(record, put),
        record.getReverts(),
        active.stream()
            .filter(one -> Reversals.undoes(one, record.getCommit(), rowSource, put.getId()))
            .mapToLong(Reversal::getCommit)
            .min()
            .orElse(withdrawals.getOrDefault(record.getCommit(), 0L)),
        subjects.of(record, put),
        subjects.isSideEffect(record, put));
  }
}
