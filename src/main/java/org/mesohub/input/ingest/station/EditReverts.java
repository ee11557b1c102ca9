package org.mesohub.input.ingest.station;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Commits;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Done;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.EditBatch;
import org.mesohub.storage.catalog.Edits;
import org.mesohub.storage.catalog.Journal;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.RevertDiff;

/** Reverts station lists and commands by withdrawing their batches. Blocks. */
public record EditReverts(EditWriter writer) {
  /** Reverts the edits that a request names; returns null if it names none. */
  public Commits.@Nullable Reverted revert(Commits.Revert request) {
    Set<Stamp> stamps = targets(writer.catalogue().confirmed(), request);
    return stamps.isEmpty() ? null : writer.retrying(state -> attempt(state, request, stamps));
  }

  /** Withdraws the edits of a commit whose rows are reverted, or restores them with its rows. */
  public void follow(long commit, boolean isReverted, String principal) {
    Edits edits = writer.catalogue().confirmed().edits();
    Long withdrawal = revertedBy(edits).get(commit);
    long target = withdrawal == null ? commit : withdrawal;
    Set<Stamp> stamps =
        edits.batches().stream()
            .map(EditBatch::stamp)
            .filter(stamp -> stamp.commit() == target)
            .collect(Collectors.toSet());
    if (!stamps.isEmpty() && isReverted == (withdrawal == null)) {
      writer.retrying(
          state -> attempt(state, new Commits.Revert(target, "", "", 0, false, principal), stamps));
    }
  }

  private static Set<Stamp> targets(CatalogueState state, Commits.Revert request) {
    Journal journal = state.retention().journal();
    List<Stamp> all = state.edits().batches().stream().map(batch -> batch.stamp()).toList();
    if (request.source().isEmpty()) {
      long commit =
          request.putId().isEmpty() || all.isEmpty()
              ? request.commit()
              : commitOfPut(journal, request);
      CommitRecord record = journal.get(commit);
      // The commit of a restore or of a sensor's correction may have both rows and edits.
      return request.upTo() != 0
              || goWithRows(state, commit)
              || (record != null
                  && (record.getKind() == CommitRecord.Kind.PUT
                      || record.getKind() == CommitRecord.Kind.REPLACE))
          ? Set.of()
          : all.stream().filter(stamp -> stamp.commit() == commit).collect(Collectors.toSet());
    }
    return all.stream()
        .filter(stamp -> request.commit() == 0 && request.putId().isEmpty())
        .filter(stamp -> stamp.cluster().isEmpty() && stamp.source().equals(request.source()))
        .filter(stamp -> request.upTo() == 0 || stamp.commit() <= request.upTo())
        .collect(Collectors.toSet());
  }

  /**
   * Whether the edits of a commit, if it has any, can be undone only together with its rows: those
   * of a shift, and of its revert.
   */
  public static boolean goWithRows(CatalogueState state, long commit) {
    return state.retention().reversals().get(commit) != null
        || state.tombstones().stream().anyMatch(one -> one.commit() == commit);
  }

  private static long commitOfPut(Journal journal, Commits.Revert request) {
    return journal.ofPut(request.putId()).stream()
        .mapToLong(CommitRecord::getCommit)
        .filter(commit -> request.commit() == 0 || commit == request.commit())
        .findFirst()
        .orElse(0);
  }

  private Commits.@Nullable Reverted attempt(
      CatalogueState state, Commits.Revert request, Set<Stamp> stamps) {
    Ledger ledger = writer.ledger(state, stamps::contains);
    List<Edit> named = ledger.all().stream().filter(edit -> stamps.contains(edit.stamp())).toList();
    Set<String> networks =
        named.stream().map(edit -> edit.station().network()).collect(Collectors.toSet());
    if (!networks.stream().allMatch(request.networks())) {
      throw refusal(
          request,
          Reason.FORBIDDEN,
          "it concerns a network that this token may not change; use a token for all its networks");
    }
    if (stamps.stream().anyMatch(stamp -> !stamp.cluster().isEmpty())) {
      throw refusal(
          request,
          Reason.INVALID,
          "it was replicated from another cluster; revert it at that cluster");
    }
    if (named.isEmpty()) {
      throw refusal(
          request,
          Reason.INVALID,
          "it made an earlier rename a join; withdraw that rename instead");
    }
    if (!request.curates() && !concernOnlyPlainLists(state, stamps)) {
      throw refusal(
          request, Reason.FORBIDDEN, "it needs the right 'curate'; use a token that has it");
    }
    List<Edit> inForce = named.stream().filter(edit -> ledger.withdrawalOf(edit) == null).toList();
    List<Edit> withdrawals =
        inForce.stream()
            .map(edit -> Edit.withdrawal(edit.station().network(), edit.stamp().batch(), ""))
            .distinct()
            .toList();
    IdChanges.check(writer, state, withdrawals);
    writer.requireOpen(state, withdrawals);
    long commit = 0;
    if (inForce.isEmpty() || request.dryRun()) {
      if (!writer.isCurrent(state)) {
        return null;
      }
    } else {

      var record =
          CommitRecord.newBuilder()
              .setKind(CommitRecord.Kind.REVERT)
              .setPrincipal(request.principal())
              .setReverts(request.target())
              .addPuts(RecordedPut.newBuilder().setDeleted(inForce.size()));
      List<Edit> batch = EditWriter.batch(withdrawals, request.principal(), "");
      Done done = writer.commit(state, batch, Map.of(), CommitRows.newBuilder(), record);
      if (done == null) {
        return null;
      }
      commit = done.getCommit();
    }
    return new Commits.Reverted(
        commit,
        state.commit(),
        inForce.isEmpty(),
        RevertDiff.Counts.NONE,
        0,
        new Selection(new TimeRange(0, 0), List.of(), networks, null, List.of()),
        List.of(),
        new Commits.Repeated(0, List.of(), List.of(), true),
        inForce.size());
  }

  /**
   * Whether the batches are all station lists, or direct or indirect reverts of station lists, and
   * set no attribute that makes a group.
   */
  private boolean concernOnlyPlainLists(CatalogueState state, Set<Stamp> stamps) {
    Set<String> ids =
        stamps.stream().map(Stamp::batch).collect(Collectors.toCollection(HashSet::new));
    List<Edit> inline = state.edits().ledger().all();
    for (int i = inline.size() - 1; i >= 0; i--) {
      Edit edit = inline.get(i);
      if (edit.change() instanceof Change.Withdraw one && ids.contains(edit.stamp().batch())) {
        ids.add(one.batch());
      }
    }
    boolean makesGroups =
        writer.ledger(state, stamp -> ids.contains(stamp.batch())).all().stream()
            .anyMatch(edit ->
                ids.contains(edit.stamp().batch())
                    && edit.change() instanceof Change.Describe facts
                    && !facts.attributes().keySet().stream().allMatch(Period::isOfReading));
    return !makesGroups
        && state.edits().batches().stream()
            .filter(batch -> ids.contains(batch.stamp().batch()) && !batch.stamp().isOfList())
            .allMatch(batch ->
                batch.pages().isEmpty()
                    && batch.inline().stream()
                        .allMatch(edit -> edit.change() instanceof Change.Withdraw));
  }

  /** Maps each reverted batch's commit to the commit of the withdrawal in force. */
  public static Map<Long, Long> revertedBy(Edits edits) {
    Ledger ledger = edits.ledger();
    var byBatch = new HashMap<String, Long>();
    for (Edit edit : ledger.all()) {
      if (edit.change() instanceof Change.Withdraw one && ledger.withdrawalOf(edit) == null) {
        byBatch.putIfAbsent(one.target(), edit.stamp().commit());
      }
    }
    var byCommit = new HashMap<Long, Long>();
    for (EditBatch batch : byBatch.isEmpty() ? List.<EditBatch>of() : edits.batches()) {
      Long withdrawal = byBatch.get(batch.stamp().batch());
      if (withdrawal != null && batch.stamp().cluster().isEmpty()) {
        byCommit.put(batch.stamp().commit(), withdrawal);
      }
    }
    return byCommit;
  }

  private static ApiException refusal(Commits.Revert request, Reason reason, String why) {
    return ApiException.of(
        reason, "cannot revert " + request.target() + ": " + why, ChangeCode.CANNOT_REVERT.of(why));
  }
}
