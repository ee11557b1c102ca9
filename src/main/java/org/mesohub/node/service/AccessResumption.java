package org.mesohub.node.service;

import java.util.List;
import java.util.function.Supplier;
import org.mesohub.api.settings.PausedAccess;
import org.mesohub.api.settings.Settings;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.ResumeAccessRequest;

/** Confirms the access that a restore has brought back paused. Blocks. */
public record AccessResumption(
    Settings settings, CatalogueLog catalogue, Supplier<String> awaitMembers) {

  public void addTo(SettingsCalls calls) {
    calls.addChange("ResumeAccess", ResumeAccessRequest.parser(), this::resume);
  }

  private List<Notice> resume(ResumeAccessRequest request) {
    List<String> paused = PausedAccess.describe(catalogue.confirmed().registers());
    String list = "\n  " + String.join("\n  ", paused);
    if (!request.getDryRun()) {
      PausedAccess.resume(settings);
    }
    if (paused.isEmpty()) {
      return Notice.notes("nothing is paused");
    }
    return Notice.notes(
        request.getDryRun() ? "paused:" + list : "resumed:" + list + awaitMembers.get());
  }
}
