package org.mesohub.cli.read;

import static org.mesohub.cli.terminal.Numbers.count;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.EditRequest;
import org.mesohub.proto.v1.EditResponse;
import org.mesohub.storage.catalog.EditCodec;
import org.mesohub.weather.check.Finding;

/** Stores the findings of {@code check} as flags, and reports on standard error. */
record FindingFlags(Console console, NodeClient client, Grade grade, boolean dryRun) {
  void store(List<Finding> findings) {
    List<Edit> flags =
        findings.stream().map(finding -> finding.flag(grade)).filter(Objects::nonNull).toList();
    var batches = new ArrayList<String>();
    var stored = new TreeMap<Grade, Long>();
    try {
      for (int from = 0; from < flags.size(); from += StationCalls.EDITS_MAX) {
        var request = EditRequest.newBuilder().setDryRun(dryRun);
        flags
            .subList(from, Math.min(flags.size(), from + StationCalls.EDITS_MAX))
            .forEach(flag -> request.addEdits(EditCodec.write(flag)));
        EditResponse done = StationCalls.edit(client, request.build());
        done.getWarningsList().forEach(warning -> console.message("warning: " + warning));
        for (var edit : done.getEditsList()) {
          stored.merge(((Change.Flag) EditCodec.read(edit).change()).grade(), 1L, Long::sum);
        }
        if (done.getEditsCount() > 0) {
          batches.add(done.getEdits(0).getStamp().getBatch());
        }
      }
    } finally {
      // Earlier batches stay if a later one fails.
      if (!stored.isEmpty()) {
        String spans =
            stored.entrySet().stream()
                .map(one -> count(one.getValue(), "span") + " as " + one.getKey())
                .collect(Collectors.joining(" and "));
        console.message(
            dryRun
                ? "dry run: would flag " + spans
                : "flagged %s; undo with: mesohub flag --withdraw %s"
                    .formatted(spans, String.join(",", batches)));
      }
    }
    if (stored.isEmpty()) {
      console.message("nothing new to flag");
    }
    if (flags.size() < findings.size()) {
      console.message(
          "not flagged: %s whose wrong values are in other spans or cannot be identified"
              .formatted(count(findings.size() - flags.size(), "span")));
    }
  }
}
