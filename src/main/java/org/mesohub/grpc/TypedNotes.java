package org.mesohub.grpc;

import java.util.List;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Dismissal;
import org.mesohub.observation.station.Maintenance;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationEdit.ChangeCase;
import org.mesohub.proto.v1.StationHistory;
import org.mesohub.weather.check.Check;

/** Converts the fields of an edit for maintenance and dismissals to and from their stored notes. */
public final class TypedNotes {
  private TypedNotes() {}

  /** Gives a requested edit the note that stores it. A listed edit may be sent back unchanged. */
  public static StationEdit withNote(StationEdit edit) {
    if (!edit.getMaintenance() && !edit.hasDismissal()) {
      return edit;
    }
    if (edit.getMaintenance() && !edit.hasToUs() && !edit.hasNote()) {
      throw ApiException.invalid("edits: the maintenance has no end; set to_us");
    }
    String note =
        (edit.hasDismissal() ? read(edit.getDismissal()).note() : Maintenance.NOTE).text();
    boolean hasOther =
        edit.getChangeCase() != ChangeCase.CHANGE_NOT_SET && !edit.getNote().equals(note);
    if (hasOther || (edit.getMaintenance() && edit.hasDismissal())) {
      throw ApiException.invalid("edits: an edit has several changes; send an edit for each");
    }
    return edit.toBuilder().setNote(note).build();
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
    return typed.build();
  }

  public static StationHistory withFields(StationHistory history) {
    var notes = history.getNotesList().stream().map(TypedNotes::withFields).toList();
    return history.toBuilder().clearNotes().addAllNotes(notes).build();
  }
}
