package org.mesohub.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRecord.Kind;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.DayDelta;
import org.mesohub.proto.internal.v1.DeleteRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.PutOutcome;
import org.mesohub.proto.internal.v1.RecordedPut;

/** Makes the journal's record of a log entry. */
final class CommitRecords {
  private CommitRecords() {}

  static CommitRecord of(Entry entry, long commit, long timeMicros) {
    var record =
        entry.getRecord().toBuilder().clearRepeats().setCommit(commit).setTimeUs(timeMicros);
    if (record.getPutsCount() == 0) {
      record.addPutsBuilder();
    }
    switch (entry.getCommandCase()) {
      case COMMIT_ROWS -> rows(record, entry.getCommitRows());
      case COMMIT_EDITS -> rows(record, entry.getCommitEdits());
      case COMMIT_REVIEW -> rows(record, entry.getCommitReview());
      case DELETE_ROWS ->
          deletion(
              record.getKind() == Kind.REPLACE ? record : record.setKind(Kind.DELETE),
              entry.getDeleteRows());
      case DELETE_COPIES -> copies(record, entry.getDeleteCopies());
      case RETRACT_COPIES -> copies(record, entry.getRetractCopies());
      case REVERT_ROWS -> record.setKind(Kind.REVERT);
      case COMMIT_OBJECT -> record.setKind(Kind.OBJECT).getPutsBuilder(0).setStored(1);
      case DELETE_OBJECT -> record.setKind(Kind.OBJECT).getPutsBuilder(0).setDeleted(1);
      case RENAME_NETWORK -> record.setKind(Kind.RENAME);
      default -> record.setKind(Kind.REPAIR);
    }
    return record.build();
  }

  private static void rows(CommitRecord.Builder record, CommitRows command) {
    days(record.addAllNetworks(command.getNetworksList()), command.getDaysList());
    if (command.hasStations()) {
      record.setKind(Kind.STATIONS);
    }
    List<RecordedPut> puts = new ArrayList<>();
    for (int i = 0; i < command.getPutsCount(); i++) {
      PutOutcome outcome = command.getPuts(i).getOutcome();
      if (outcome.getFormat().equals(Journal.COPY_FORMAT)) {
        record.setKind(Kind.COPY);
      }
      if (outcome.getStored() + outcome.getCorrected() > 0) {
        puts.add(
            (i < record.getPutsCount() ? record.getPuts(i).toBuilder() : RecordedPut.newBuilder())
                .setId(outcome.getPutId())
                .setStored(outcome.getStored())
                .setCorrected(outcome.getCorrected())
                .setUnchanged(outcome.getUnchanged())
                .setRejected(outcome.getRejected())
                .build());
      }
    }
    if (!puts.isEmpty()) {
      record.clearPuts().addAllPuts(puts);
    }
  }

  private static void copies(CommitRecord.Builder record, DeleteRows command) {
    deletion(
        record.setKind(Kind.COPY).setPrincipal(command.getTombstone().getAuthorCluster()), command);
  }

  private static void deletion(CommitRecord.Builder record, DeleteRows command) {
    RowDeletions.tombstones(command).stream()
        .flatMap(one -> one.getNetworksList().stream())
        .distinct()
        .forEach(record::addNetworks);
    days(record, command.getDaysList());
    record.getPutsBuilder(0).setDeleted(command.getDeleted());
  }

  private static void days(CommitRecord.Builder record, List<DayDelta> days) {
    var changed =
        days.stream()
            .filter(DayDelta::getChanged)
            .mapToInt(DayDelta::getEpochDay)
            .summaryStatistics();
    if (changed.getCount() > 0) {
      record
          .setFirstDay(changed.getMin())
          .setLastDay(changed.getMax())
          .setDays((int) changed.getCount());
    }
  }
}
