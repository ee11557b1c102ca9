package org.mesohub.grpc;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Dismissal;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Maintenance;
import org.mesohub.observation.station.Shift;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationEdit.ChangeCase;
import org.mesohub.proto.v1.StationHistory;
import org.mesohub.storage.catalog.EditCodec;
import org.mesohub.weather.check.Check;

/**
 * Converts the fields of an edit for maintenance, dismissals, approvals and shifts to and from
 * their stored notes.
 */
public final class TypedNotes {
  private TypedNotes() {}

  /** Gives a requested edit the note that stores it. A listed edit may be sent back unchanged. */
  public static StationEdit withNote(StationEdit edit) {
    var notes = new ArrayList<Change.Note>();
    if (edit.getMaintenance()) {
      if (!edit.hasToUs() && !edit.hasNote()) {
        throw ApiException.invalid("edits: the maintenance has no end; set to_us");
      }
      notes.add(Maintenance.NOTE);
    }
    if (edit.hasDismissal()) {
      notes.add(read(edit.getDismissal()).note());
    }
    if (edit.hasApproval()) {
      notes.add(approval(edit));
    }
    if (edit.getShiftSeconds() != 0) {
      notes.add(shift(edit.getShiftSeconds()));
    }
    if (notes.isEmpty()) {
      return edit;
    }
    String note = notes.getFirst().text();
    if (notes.size() > 1
        || (edit.getChangeCase() != ChangeCase.CHANGE_NOT_SET && !edit.getNote().equals(note))) {
      throw ApiException.invalid("edits: an edit has several changes; send an edit for each");
    }
    return edit.toBuilder().setNote(note).build();
  }

  private static Change.Note approval(StationEdit edit) {
    if (!edit.hasToUs() || edit.getToUs() >= TimeRange.TIME_END_MICROS) {
      throw ApiException.of(
          ApiException.Reason.INVALID,
          "edits: " + ChangeCode.APPROVAL_WITHOUT_END.of().text(),
          ChangeCode.APPROVAL_WITHOUT_END.of());
    }
    String zone = edit.getApproval().getZone();
    if (zone.isEmpty()) {
      return Approval.IN_OWN_ZONE;
    }
    if (Approval.zone(zone).isEmpty()) {
      throw ApiException.invalid(
          "edits: the zone of the approval, '%.64s', is unknown; give one such as America/Denver"
              .formatted(zone));
    }
    return Approval.note(zone);
  }

  private static Change.Note shift(long seconds) {
    if (seconds < -Shift.SECONDS_MAX || seconds > Shift.SECONDS_MAX) {
      throw ApiException.invalid("edits: a shift is of more than 400 years; check its amount");
    }
    return Shift.note(seconds);
  }

  /**
   * An edit as a client requests it. An approval or a shift has no note, which a node of an earlier
   * release would store without acting on it.
   */
  public static StationEdit request(Edit edit) {
    StationEdit message = EditCodec.write(edit);
    return edit.bindsPuts() ? withFields(message).toBuilder().clearNote().build() : message;
  }

  private static Dismissal read(org.mesohub.proto.v1.Dismissal message) {
    var dismissal =
        new Dismissal(message.getChecksList(), message.getVariablesList(), message.getAlert());
    boolean isValid =
        dismissal.alert().isEmpty()
            ? !dismissal.checks().isEmpty() && !dismissal.variables().isEmpty()
            : dismissal.checks().isEmpty() && dismissal.variables().isEmpty();
    if (!isValid) {
      throw ApiException.invalid(
          "edits: a dismissal needs either checks and variables, or an alert");
    }
    List<String> known = Stream.of(Check.values()).map(Check::toString).toList();
    if (!known.containsAll(dismissal.checks())) {
      throw ApiException.invalid(
          "edits: a dismissal has an unknown check; name some of " + String.join(", ", known));
    }
    return dismissal;
  }

  /** A stored edit for a client: with what its note stands for, and a readable reason. */
  public static StationEdit withFields(StationEdit edit) {
    var note = new Change.Note(edit.getNote());
    var typed =
        edit.toBuilder()
            .setMaintenance(note.equals(Maintenance.NOTE))
            .setReason(Disclosure.readable(edit.getReason()));
    Dismissal.of(note)
        .ifPresent(one ->
            typed
                .getDismissalBuilder()
                .addAllChecks(one.checks())
                .addAllVariables(one.variables())
                .setAlert(one.alert()));
    if (edit.hasNote()) {
      Edit stored = EditCodec.read(edit);
      Approval.of(stored).ifPresent(one -> typed.getApprovalBuilder().setZone(one.zone().getId()));
      Shift.of(stored).ifPresent(one -> typed.setShiftSeconds(one.seconds()));
    }
    return typed.build();
  }

  public static StationHistory withFields(StationHistory history) {
    var notes = history.getNotesList().stream().map(TypedNotes::withFields).toList();
    return history.toBuilder().clearNotes().addAllNotes(notes).build();
  }
}
