package org.mesohub.cli.write;

import io.vertx.core.Future;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.input.feed.Receipts;
import org.mesohub.proto.v1.ColumnBatch;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.PutToken;
import org.mesohub.proto.v1.StatusRequest;

/**
 * Stores and tests receipts with empty puts. Calls throw {@link CallException}.
 *
 * <p>A test is an empty dry run, so it needs only the right {@code put}. The metrics may count it
 * as a Put that ends with ALREADY_EXISTS.
 */
record NodeReceipts(NodeClient client) implements Receipts.Store {
  private static final String SOURCE = "mesohub-receipt";

  @Override
  public void commit(PutToken token) {
    putNothing(token, false);
  }

  @Override
  public boolean knows(PutToken token) {
    try {
      return putNothing(token, true).getReplayed();
    } catch (CallException e) {
      // Used with other content, or used and expired.
      if (e.status().equals("ALREADY_EXISTS") || e.status().equals("FAILED_PRECONDITION")) {
        return true;
      }
      throw e;
    }
  }

  @Override
  public boolean knowsOfAnyPrincipal(PutToken token) {
    try {
      return client.call(ObservationServiceGrpcClient.FindPut, token).getCommitted();
    } catch (CallException e) {
      if (e.status().equals("UNIMPLEMENTED")) { // a node of 0.5.0
        return false;
      }
      throw e;
    }
  }

  private PutResponse putNothing(PutToken token, boolean dryRun) {
    PutHeader header =
        PutHeader.newBuilder().setSource(SOURCE).setToken(token).setDryRun(dryRun).build();
    var request = client.begin(ObservationServiceGrpcClient.Put);
    Future<PutResponse> response = client.answer(request);
    request.write(PutRequest.newBuilder().setHeader(header).build());
    request.end(PutRequest.newBuilder().setBatch(ColumnBatch.getDefaultInstance()).build());
    return client.await(response, client.silenceMax());
  }

  @Override
  public boolean isEmpty() {
    try {
      var request = StatusRequest.getDefaultInstance();
      return client.call(ObservationServiceGrpcClient.Status, request).getCommit() == 0;
    } catch (CallException e) {
      if (e.isCallerRefused()) {
        return false;
      }
      throw e;
    }
  }
}
