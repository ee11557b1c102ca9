package org.mesohub.node.web;

import java.time.Instant;
import java.util.List;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.EditRequest;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationServiceGrpcClient;
import org.mesohub.proto.v1.ValueAdjustment;
import org.mesohub.proto.v1.ValueFlag;

/** Edits one station. Every method returns the id of its edit. */
record Curator(NodeFixture node, String station) {
  String flag(String variable, Instant from, Instant to, ValueFlag.Grade grade) {
    return commit(
        during(from, to).setFlag(ValueFlag.newBuilder().setVariable(variable).setGrade(grade)));
  }

  String adjust(String variable, Instant from, Instant to, ValueAdjustment.Builder operation) {
    return commit(during(from, to).setAdjust(operation.setVariable(variable)));
  }

  String withdraw(String id) {
    return commit(StationEdit.newBuilder().setWithdraw(id));
  }

  StationEdit.Builder during(Instant from, Instant to) {
    return always()
        .setFromUs(from.getEpochSecond() * 1_000_000)
        .setToUs(to.getEpochSecond() * 1_000_000);
  }

  StationEdit.Builder always() {
    return StationEdit.newBuilder().setStation(station).setReason("inspection");
  }

  String commit(StationEdit.Builder edit) {
    var request = EditRequest.newBuilder().addEdits(edit).build();
    return NodeFixture.await(node.call(StationServiceGrpcClient.Edit, List.of(request)))
        .get(0)
        .getEdits(0)
        .getId();
  }
}
