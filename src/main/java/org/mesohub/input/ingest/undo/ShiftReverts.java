package org.mesohub.input.ingest.undo;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Commits;
import org.mesohub.input.ingest.station.EditReverts;
import org.mesohub.input.ingest.station.EditWriter;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.rules.EditNames;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Shift;
import org.mesohub.observation.station.Shifts;
import org.mesohub.proto.internal.v1.EditsDelta;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.EditBatch;
import org.mesohub.storage.segment.VersionBatch;

/** What shifts add to a revert of rows. */
final class ShiftReverts {
  private ShiftReverts() {}

  /** The times of the rows that a commit has deleted and, if it is a shift, written. */
  static TimeRange concerned(CatalogueState state, long commit, TimeRange deleted) {
    return editsOf(state, commit)
        .flatMap(edit -> Shift.of(edit).stream())
        .map(shift -> deleted.span(shift.moved(deleted)))
        .findFirst()
        .orElse(deleted);
  }

  private static Stream<Edit> editsOf(CatalogueState state, long commit) {
    return state.edits().batches().stream()
        .filter(batch -> batch.stamp().commit() == commit && EditReverts.goWithRows(state, commit))
        .flatMap(batch -> batch.inline().stream());
  }

  /**
   * Withdraws the edits of a shift together with its rows. The revert of that revert likewise
   * withdraws this withdrawal.
   */
  static Optional<EditsDelta> withdrawal(CatalogueState state, Commits.Revert request) {
    Edit any = editsOf(state, request.commit()).findFirst().orElse(null);
    if (any == null) {
      return Optional.empty();
    }
    if (!request.curates()) {
      throw new Refusals(request)
          .because(Reason.FORBIDDEN, "it needs the right 'curate'; use a token that has it");
    }
    Shift.of(any).ifPresent(shift -> requireLast(state, request, shift));
    List<Edit> batch =
        EditWriter.batch(
            List.of(Edit.withdrawal(any.station().network(), any.stamp().batch(), "")),
            request.principal(),
            "");
    return Optional.of(
        EditsDelta.newBuilder()
            .setBasis(state.edits().commit())
            .addBatches(new EditBatch(batch.getFirst().stamp(), batch, List.of(), 1).toProto())
            .build());
  }

  /** The rows that return must not land on those of a later shift. */
  private static void requireLast(CatalogueState state, Commits.Revert request, Shift shift) {
    for (Shift later : state.edits().shifts().of(shift.edit().station())) {
      if (Edit.ORDER.compare(later.edit(), shift.edit()) > 0
          && shift.edit().overlaps(later.moved(later.period()))) {
        throw new Refusals(request)
            .because(
                Reason.INVALID, ChangeCode.SHIFTED_INTO_PERIOD.of(EditNames.byId(later.edit())));
      }
    }
  }

  /**
   * Refuses to revert a commit whose versions a later shift has moved, since the moved ones would
   * stay. The revert of a source finds those too.
   */
  static void requireUnmoved(
      CatalogueState state, Commits.Revert request, VersionBatch batch, BitSet reverted) {
    Shifts shifts = state.edits().shifts();
    if (shifts.isEmpty() || !request.source().isEmpty()) {
      return;
    }
    ObservationBatch rows = batch.rows();
    for (int row : reverted.stream().toArray()) {
      for (Shift shift : shifts.at(rows.stationAt(row), rows.timeMicros()[row])) {
        long commit = shift.edit().stamp().commit();
        if (commit > batch.originAt(row).commit() && EditReverts.goWithRows(state, commit)) {
          throw new Refusals(request)
              .because(Reason.INVALID, ChangeCode.SHIFTED_SINCE.of(EditNames.byId(shift.edit())));
        }
      }
    }
  }
}
