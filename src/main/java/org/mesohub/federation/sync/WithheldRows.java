package org.mesohub.federation.sync;

import com.google.protobuf.ByteString;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.Choice;
import org.mesohub.federation.LocalCommits;
import org.mesohub.observation.station.Change;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.EditBatch;
import org.mesohub.storage.catalog.Edits;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.QueryEdits;

/**
 * Keeps rows with adjusted or bad values from a receiver that cannot store rules, and would return
 * them as if they were right. Its cursor passes them, so a register records that replication has to
 * start over once they may be sent. Methods that write the register block.
 *
 * <p>Stopping replication instead would hold up retention and all other stations. Sending adjusted
 * values would let a merge adjust them again.
 *
 * @param register holds the commit of the last edit at the time that rows were first withheld
 */
public record WithheldRows(LocalCommits commits, String register) {
  public static WithheldRows ofPush(LocalCommits commits, String receiver) {
    return new WithheldRows(commits, "withheld/push/" + receiver);
  }

  public static WithheldRows ofPull(LocalCommits commits, String receiver) {
    return new WithheldRows(commits, "withheld/pull/" + receiver);
  }

  boolean exist() {
    return commits.now().registers().get(register) != null;
  }

  /** The rows that may be sent; null for none. */
  public @Nullable AnswerBatch remove(AnswerBatch rows) {
    Edits edits = commits.now().edits();
    AnswerBatch rest = QueryEdits.withoutChanged(rows, edits.rules());
    if ((rest == null || rest.rows().rows() < rows.rows().rows()) && !exist()) {
      commits.set(register, 0, ByteString.copyFromUtf8(Long.toString(edits.commit())));
    }
    return rest;
  }

  /** Whether withheld rows are due: the receiver stores edits, or a rule may have been lifted. */
  public boolean areDue(Choice choice, boolean storesEdits) {
    CatalogueState state = commits.now();
    Registers.Value value = state.registers().get(register);
    if (value == null || storesEdits) {
      return value != null;
    }
    long since = Long.parseLong(value.bytes().toStringUtf8());
    List<EditBatch> batches = state.edits().batches();
    for (int i = batches.size() - 1; i >= 0 && batches.get(i).stamp().commit() > since; i--) {
      if (batches.get(i).inline().stream()
          .anyMatch(edit -> choice.has(edit.station().network()) && mayLift(edit.change()))) {
        return true;
      }
    }
    return false;
  }

  private static boolean mayLift(Change change) {
    return change instanceof Change.Withdraw
        || (change instanceof Change.Flag flag && flag.grade() != Change.Grade.BAD);
  }

  /** Clears the register; call it once the cursor has been reset to its start. */
  public void clear() {
    Registers.Value value = commits.now().registers().get(register);
    if (value != null) {
      commits.set(register, value.version(), ByteString.EMPTY);
    }
  }
}
