package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Comparator;
import java.util.List;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.Retraction;
import org.mesohub.proto.internal.v1.Snapshot;
import org.mesohub.proto.internal.v1.StoredEdits;

/**
 * Dates back the commits that were made under a clock that was ahead. Their order, their rows and
 * the times of other clusters stay as they are. Chunks are immutable, so the times in them are
 * limited to that of their run when they are read.
 *
 * @param nowMicros the time that they get
 * @param registers does the same for the times in the values of registers
 */
public record FutureTimes(long nowMicros, RegisterMend registers) {
  /** Gives the value that a register is to have. */
  public interface RegisterMend {
    ByteString apply(String register, ByteString value) throws InvalidProtocolBufferException;
  }

  public CatalogueState mend(CatalogueState state) {
    try {
      Snapshot.Builder snapshot = Snapshot.parseFrom(Snapshots.pieces(state)).toBuilder();
      mend(snapshot);
      return Snapshots.decode(snapshot.build().toByteString());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the catalogue is damaged", e);
    }
  }

  private void mend(Snapshot.Builder snapshot) throws InvalidProtocolBufferException {
    snapshot.setTimeUs(limit(snapshot.getTimeUs()));
    for (int i = 0; i < snapshot.getMarkTimesUsCount(); i++) {
      snapshot.setMarkTimesUs(i, limit(snapshot.getMarkTimesUs(i)));
    }
    snapshot.getRunsBuilderList().forEach(run -> run.setCommitTimeUs(limit(run.getCommitTimeUs())));
    snapshot.getTokensBuilderList().forEach(token -> token.setTimeUs(limit(token.getTimeUs())));
    for (var tombstone : snapshot.getTombstonesBuilderList()) {
      if (tombstone.getAuthorCluster().isEmpty()) {
        tombstone.setAuthorTimeUs(limit(tombstone.getAuthorTimeUs()));
      }
      if (tombstone.hasRetraction()) {
        mend(tombstone.getRetractionBuilder());
      }
    }
    for (var reversal : snapshot.getReversalsBuilderList()) {
      if (reversal.hasTarget()) {
        mend(reversal.getTargetBuilder());
      }
      reversal.getRepeatsBuilderList().forEach(one -> one.setTimeUs(limit(one.getTimeUs())));
    }
    for (var restoration : snapshot.getRestorationsBuilderList()) {
      restoration.setBackupTimeUs(limit(restoration.getBackupTimeUs()));
      restoration.setTimeUs(limit(restoration.getTimeUs()));
    }
    for (int i = 0; i < snapshot.getJournalCount(); i++) {
      snapshot.setJournal(i, mendRecord(snapshot.getJournal(i)));
    }
    if (snapshot.hasObjects()) {
      snapshot
          .getObjectsBuilder()
          .getUploadsBuilderList()
          .forEach(upload -> upload.setRenewedUs(limit(upload.getRenewedUs())));
    }
    for (var register : snapshot.getRegistersBuilderList()) {
      register.setValue(registers.apply(register.getName(), register.getValue()));
    }
    mendEdits(snapshot.getEditsBuilderList());
  }

  private void mend(Retraction.Builder retraction) {
    retraction.setSinceUs(limit(retraction.getSinceUs()));
  }

  private ByteString mendRecord(ByteString stored) throws InvalidProtocolBufferException {
    CommitRecord.Builder record = CommitRecord.parseFrom(stored).toBuilder();
    record.setTimeUs(limit(record.getTimeUs()));
    record.getRepeatsBuilderList().forEach(one -> one.setTimeUs(limit(one.getTimeUs())));
    return record.build().toByteString();
  }

  /** Edits apply in the order of their times, so those stay distinct. */
  private void mendEdits(List<StoredEdits.Builder> batches) {
    long next = nowMicros;
    for (var stamp :
        batches.stream()
            .map(StoredEdits.Builder::getStampBuilder)
            .filter(stamp -> stamp.getCluster().isEmpty() && stamp.getTimeUs() > nowMicros)
            .sorted(Comparator.comparingLong(stamp -> stamp.getTimeUs()))
            .toList()) {
      stamp.setTimeUs(++next);
    }
  }

  private long limit(long micros) {
    return Math.min(micros, nowMicros);
  }
}
