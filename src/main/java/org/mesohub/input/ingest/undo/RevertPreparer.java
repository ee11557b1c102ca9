package org.mesohub.input.ingest.undo;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Commits;
import org.mesohub.input.ingest.FinalPeriods;
import org.mesohub.input.ingest.commit.DayTally;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Approvals;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.DayDelta;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.proto.internal.v1.RevertRows;
import org.mesohub.proto.internal.v1.RevertedDay;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunBodies;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.catalog.Tombstones;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.RevertDiff;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;

/** The second pass of a revert: writes the restored cells, counts, and makes the log entry. */
final class RevertPreparer {
  private final StoredVersions stored;
  private final RevertSurvey survey;
  private final Reversal reversal;
  private final Set<String> networks;
  private final List<Tombstone> tombstones;
  private final Consumer<VersionBatch> output;
  private final DayTally written = new DayTally();
  private final List<RevertedDay> days = new ArrayList<>();
  private final Set<String> retainedSources = new HashSet<>();
  private long retainedRows;
  private RevertDiff.Counts counts = RevertDiff.Counts.NONE;

  RevertPreparer(StoredVersions stored, RevertSurvey survey, Consumer<VersionBatch> output) {
    this.stored = stored;
    this.survey = survey;
    this.reversal = survey.reversal();
    this.networks = Set.copyOf(reversal.getNetworksList());
    this.tombstones = survey.tombstones();
    this.output = output;
  }

  /** Reads the next day. Blocks. */
  void add(Day day) {
    DayEntry entry = stored.at().days().get(day);
    if (entry == null) {
      return;
    }
    var delta = DayDelta.newBuilder().setEpochDay(day.epochDay()).setBasis(entry.version());
    var emptied = new TreeSet<>(entry.present());
    emptied.removeIf(network -> !networks.isEmpty() && !networks.contains(network));
    stored.forEachWithDeleted(
        day,
        networks,
        batch -> {
          RevertDiff.Result result =
              survey.diff().apply(batch, tombstones, this::countRetained, this::requireOpen);
          VersionBatch restored = result.written();
          if (restored != null) {
            written.changed(restored.rows(), new boolean[restored.rows().rows()]);
            output.accept(restored);
          }
          counts = counts.plus(result.counts());
          emptied.removeAll(result.networks());
          delta
              .setRows(delta.getRows() + result.addedKeys())
              .setChanged(delta.getChanged() || result.hides() || restored != null);
        });
    var bits = new BitSet();
    int position = 0;
    for (String network : entry.networks()) {
      bits.set(position++, emptied.contains(network));
    }
    days.add(
        RevertedDay.newBuilder()
            .setDelta(delta)
            .setEmptied(ByteString.copyFrom(bits.toByteArray()))
            .build());
  }

  private void requireOpen(ObservationBatch rows, int row, Column column) {
    Approvals approvals = stored.at().edits().approvals();
    Approval approval = approvals.isEmpty() ? null : approvals.ofCell(rows, row, column);
    if (approval != null) {
      throw FinalPeriods.refusal(approval);
    }
  }

  private void countRetained(Set<String> sources) {
    retainedRows++;
    retainedSources.addAll(sources);
  }

  Commits.Repeated repeated() {
    return survey.repeated(retainedRows, retainedSources);
  }

  RevertDiff.Counts counts() {
    return counts;
  }

  /**
   * @param body where the output is stored; null if there was none, and in a dry run
   */
  Entry.Builder entry(Commits.Revert request, RunRef.@Nullable Body body) {
    CatalogueState basis = stored.at();
    var command =
        RevertRows.newBuilder().setReversal(reversal).setBasis(basis.commit()).addAllDays(days);
    tombstones.forEach(tombstone -> command.addTombstones(Tombstones.toProto(tombstone)));
    if (body != null) {
      command.getRowsBuilder().setBody(RunBodies.toProto(body));
    }
    if (!written.networks().isEmpty()) {
      command
          .getRowsBuilder()
          .addAllDays(written.deltas(basis))
          .addAllNetworks(written.networks())
          .setCondemnEpoch(basis.condemnEpoch());
    }
    ShiftReverts.withdrawal(basis, request)
        .ifPresent(edits -> command.getRowsBuilder().setEdits(edits));
    return Entry.newBuilder()
        .setHeededCommit(basis.commit())
        .setRevertRows(command)
        .setRecord(
            CommitRecord.newBuilder()
                .setPrincipal(request.principal())
                .setReverts(survey.undone())
                .addAllNetworks(reversal.getNetworksList())
                .addPuts(
                    RecordedPut.newBuilder()
                        .setStored(counts.restored())
                        .setCorrected(counts.corrected())
                        .setDeleted(counts.removed())));
  }
}
