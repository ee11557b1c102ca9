package org.mesohub.federation.question;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.federation.peer.LinkMessages;
import org.mesohub.federation.query.PeerRows;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.ResultsCodec;
import org.mesohub.proto.v1.ClimateReport;
import org.mesohub.proto.v1.Column;
import org.mesohub.proto.v1.NoticeArgument;
import org.mesohub.proto.v1.OwnerResults;
import org.mesohub.proto.v1.PackedStatistics;
import org.mesohub.query.question.Owners;
import org.mesohub.query.question.StationResults;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.weather.report.Report;

/**
 * Validates the results of a peer, and gives them this cluster's names.
 *
 * @param networks the only ones that the results may name
 * @param shownAs the names that finished texts must have
 */
record OwnerCheck(
    String peer, LinkNames names, Set<String> networks, UnaryOperator<String> shownAs) {
  /**
   * Throws an {@link ApiException} for a malformed or incomplete result, so that it is not taken
   * for a lost connection. The peer's own outcome is the first.
   */
  StationResults read(OwnerResults sent) {
    try {
      return validated(sent);
    } catch (ApiException e) {
      throw e;
    } catch (InvalidProtocolBufferException | RuntimeException e) {
      throw ApiException.invalid("the result is malformed: " + e.getMessage());
    }
  }

  private StationResults validated(OwnerResults sent) throws InvalidProtocolBufferException {
    var message = (OwnerResults) renamed(sent);
    StationResults results = ResultsCodec.read(message, peer);
    for (Report report : results.reports) {
      if (networks.stream()
          .noneMatch(one -> report.station().startsWith(shownAs.apply(one) + "/"))) {
        throw Owners.declined("cluster " + peer + " has sent the report of another network");
      }
    }
    results.rows.replaceAll(this::inLocalNames);
    results.peers.add(new PeerOutcome(peer, PeerOutcome.State.OK, results.items(), ""));
    results.peers.addAll(FederationCodec.outcomes(message.getEnd().getPeersList()));
    if (results.peers.stream().anyMatch(PeerOutcome::isIncomplete)) {
      throw Owners.declined("a cluster behind " + peer + " has failed");
    }
    PeerRows.credit(message.getEnd(), peer, results.sources);
    return results;
  }

  private AnswerBatch inLocalNames(AnswerBatch batch) {
    batch.rows().stations().forEach(station -> toLocal(station.network()));
    RowSources sources = batch.sources();
    var credited =
        new AnswerBatch(
            batch.rows(), null, List.of(), null, sources == null ? null : sources.named(peer));
    return Objects.requireNonNull(LinkMessages.toLocal(names, credited), "a batch has no rows");
  }

  /** Renames the networks at any depth, so that a new kind of result needs no rule of its own. */
  private Message renamed(Message message) {
    if (message instanceof ClimateReport || message instanceof Column) {
      return message;
    }
    Message.Builder result = message.toBuilder();
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
        if (field.isRepeated() || message.hasField(field)) {
          replace(result, field, value -> renamed((Message) value));
        }
      } else if (namesNetwork(message, field)) {
        replace(result, field, value -> toLocal((String) value));
      }
    }
    return result.build();
  }

  private static boolean namesNetwork(Message message, FieldDescriptor field) {
    if (message instanceof NoticeArgument argument) {
      return field
          .getName()
          .equals(
              switch (argument.getType()) {
                case STATION -> "network";
                case NETWORK -> "text";
                default -> "";
              });
    }
    return field.getName().startsWith("network")
        && !(message instanceof PackedStatistics page && page.getNetwork().isEmpty());
  }

  private static void replace(
      Message.Builder message, FieldDescriptor field, UnaryOperator<Object> change) {
    Object value = message.getField(field);
    message.setField(
        field,
        value instanceof List<?> list ? list.stream().map(change).toList() : change.apply(value));
  }

  private String toLocal(String remote) {
    String network = names.toLocal(remote);
    if (network == null || !networks.contains(network)) {
      throw Owners.declined("cluster " + peer + " has named a network that was not requested");
    }
    return network;
  }
}
