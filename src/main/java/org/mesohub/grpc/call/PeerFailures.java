package org.mesohub.grpc.call;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.util.List;
import org.mesohub.api.PeerOutcome;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.proto.v1.DaysResponse;
import org.mesohub.proto.v1.ListObjectsResponse;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.ReportResponse;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.proto.v1.StatsResponse;

/** The failures of other clusters in responses, which JSON calls turn into an HTTP status. */
public final class PeerFailures {
  /**
   * Request metadata: a list that lacks a cluster says so in its first message, not only in its
   * last.
   */
  public static final String FIRST = "mesohub-failures-first";

  private PeerFailures() {}

  /** Encodes the failures and warnings among some peer outcomes. */
  public static List<org.mesohub.proto.v1.PeerOutcome> among(List<PeerOutcome> peers) {
    return peers.stream().filter(PeerOutcome::isReported).map(FederationCodec::write).toList();
  }

  /**
   * Extracts the failures and warnings from a response message. Messages with rows or items have no
   * outcomes, and are not parsed.
   */
  public static List<PeerOutcome> in(MethodDescriptor method, byte[] message)
      throws InvalidProtocolBufferException {
    int field = message.length == 0 ? 0 : WireFormat.getTagFieldNumber(message[0]);
    List<org.mesohub.proto.v1.PeerOutcome> peers =
        switch (method.getOutputType().getFullName()) {
          case "mesohub.v1.QueryResponse" ->
              switch (field) {
                case QueryResponse.HEADER_FIELD_NUMBER ->
                    QueryResponse.parseFrom(message).getHeader().getPeersList();
                case QueryResponse.END_FIELD_NUMBER ->
                    QueryResponse.parseFrom(message).getEnd().getPeersList();
                default -> List.of();
              };
          case "mesohub.v1.StatsResponse" ->
              field == StatsResponse.HEADER_FIELD_NUMBER
                  ? StatsResponse.parseFrom(message).getHeader().getPeersList()
                  : List.of();
          case "mesohub.v1.ReportResponse" -> ReportResponse.parseFrom(message).getPeersList();
          case "mesohub.v1.StationsResponse" ->
              field == StationsResponse.PEERS_FIELD_NUMBER
                  ? StationsResponse.parseFrom(message).getPeersList()
                  : List.of();
          case "mesohub.v1.DaysResponse" ->
              field == DaysResponse.PEERS_FIELD_NUMBER
                  ? DaysResponse.parseFrom(message).getPeersList()
                  : List.of();
          case "mesohub.v1.ListObjectsResponse" ->
              field == ListObjectsResponse.PEERS_FIELD_NUMBER
                  ? ListObjectsResponse.parseFrom(message).getPeersList()
                  : List.of();
          default -> List.of();
        };
    return FederationCodec.outcomes(peers).stream().filter(PeerOutcome::isReported).toList();
  }
}
