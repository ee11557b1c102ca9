package org.mesohub.grpc;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mesohub.Internal;
import org.mesohub.api.routing.Sharing;
import org.mesohub.grpc.wire.ColumnCodec;
import org.mesohub.grpc.wire.MessageBytes;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.grpc.wire.WireBatch;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Meanings;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.v1.ClosedNetwork;
import org.mesohub.proto.v1.PassedPolicies;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.CorruptChunkException;
import org.mesohub.storage.segment.MeaningsCodec;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;

/**
 * Converts replication batches to and from {@code mesohub.v1.PassedRows}. The cost grows with the
 * number of cells: keep it off event loops.
 */
public final class PassedCodec {
  /** Largest message that a cluster accepts. */
  private static final int BYTES_MAX = Messages.MESSAGE_BYTES_MAX;

  private static final int TEXT_BYTES_MAX = 256;

  private PassedCodec() {}

  /**
   * Encodes rows as one replication message.
   *
   * @param cluster the sender
   * @param rows with their origins
   * @param sharing the policies that restrict which clusters may read the rows
   */
  public static PassedRows write(String cluster, AnswerBatch rows, Sharing sharing) {
    List<Column> columns = rows.rows().columns().stream().map(ColumnVector::column).toList();
    AnswerBatch compact = rows.compact();
    ByteString batch = UnsafeByteOperations.unsafeWrap(BatchCodec.encode(compact));
    List<Meanings> meanings = compact.origins().stream().map(Origin::meanings).toList();
    return PassedRows.newBuilder()
        .setCluster(cluster)
        .addAllColumns(BatchCodec.columnsOf(columns))
        .setRows(batch)
        .setMeanings(ByteString.copyFrom(MeaningsCodec.encode(meanings, columns)))
        .addAllClosed(restrictedNetworks(cluster, networks(rows.rows()), sharing))
        .build();
  }

  private static Set<String> networks(ObservationBatch rows) {
    return rows.stations().stream()
        .map(StationKey::network)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /**
   * Encodes the sharing policies of rows that were replicated earlier.
   *
   * @param cluster the sender
   * @param networks the networks that the update covers
   */
  public static PassedPolicies policies(
      String cluster, Collection<String> networks, Sharing sharing) {
    return PassedPolicies.newBuilder()
        .setCluster(cluster)
        .addAllNetworks(networks)
        .addAllClosed(restrictedNetworks(cluster, networks, sharing))
        .build();
  }

  static List<ClosedNetwork> restrictedNetworks(
      String cluster, Collection<String> networks, Sharing sharing) {
    return networks.stream()
        .filter(sharing.closed()::containsKey)
        .map(network ->
            ClosedNetwork.newBuilder()
                .setNetwork(network)
                .addAllClusters(new TreeSet<>(sharing.closed().get(network)))
                .addClusters(cluster)
                .build())
        .toList();
  }

  /** Decodes the sharing policies of a replication batch. Fails as INVALID. */
  public static Sharing sharing(PassedRows message) {
    return sharing(message.getClosedList());
  }

  /** Decodes a policy update for rows that were replicated earlier. Fails as INVALID. */
  public static Sharing sharing(PassedPolicies message) {
    return sharing(message.getClosedList());
  }

  private static Sharing sharing(List<ClosedNetwork> networks) {
    var restricted = new HashMap<String, Set<String>>();
    for (ClosedNetwork network : networks) {
      if (hasControls(network.getNetwork())
          || network.getClustersList().stream().anyMatch(PassedCodec::hasControls)) {
        throw invalid("closed: names must not contain control characters");
      }
      restricted.put(network.getNetwork(), Set.copyOf(network.getClustersList()));
    }
    return new Sharing(restricted);
  }

  /**
   * Whether a name has control characters, which would corrupt the tab-separated lines that store
   * policies.
   */
  private static boolean hasControls(String name) {
    return name.chars().anyMatch(Character::isISOControl);
  }

  /** Encodes rows, split into as many replication messages as the size limits require. */
  public static List<PassedRows> messages(String cluster, AnswerBatch rows, Sharing sharing) {
    AnswerBatch sent =
        rows.rows().columns().size() <= CellLimits.PUT_COLUMNS_MAX
            ? rows
            : new AnswerBatch(
                Batches.withoutEmptyColumns(rows.rows()),
                rows.flags(),
                rows.origins(),
                rows.origin());
    PassedRows message = write(cluster, sent, sharing);
    int count = rows.rows().rows();
    if ((message.getSerializedSize() <= BYTES_MAX
            && message.getColumnsCount() <= CellLimits.PUT_COLUMNS_MAX)
        || count == 1) {
      return List.of(message);
    }
    var messages = new ArrayList<>(messages(cluster, rows.part(0, count / 2), sharing));
    messages.addAll(messages(cluster, rows.part(count / 2, count), sharing));
    return messages;
  }

  /** Decodes a replication batch. Fails as INVALID with the field's name. */
  public static VersionBatch read(PassedRows message) {
    List<Column> columns = ColumnCodec.readPut(message.getColumnsList());
    var bytes = MessageBytes.of(message.getRows().toByteArray());
    AnswerBatch batch = BatchCodec.decodeResult(WireBatch.of(bytes, columns.size()), columns);
    int[] origin = batch.origin();
    if (origin == null) {
      if (batch.rows().rows() > 0) {
        throw invalid("rows.source: each row needs one");
      }
      return new VersionBatch(batch.rows(), List.of(), new int[0]);
    }
    List<Origin> sent = batch.origins();
    List<Meanings> meanings = meanings(message.getMeanings(), sent.size(), columns);
    return new VersionBatch(
        batch.rows(),
        IntStream.range(0, sent.size())
            .mapToObj(i -> checked(sent.get(i)).with(meanings.get(i)))
            .toList(),
        origin);
  }

  /** Decodes the meanings of some origins. Fails as INVALID. */
  @Internal
  public static List<Meanings> meanings(ByteString encoded, int origins, List<Column> columns) {
    try {
      return encoded.isEmpty()
          ? Collections.nCopies(origins, Meanings.NONE)
          : MeaningsCodec.decode(encoded.toByteArray(), origins, columns);
    } catch (CorruptChunkException e) {
      throw invalid("meanings: they are malformed; leave the field empty");
    }
  }

  private static Origin checked(Origin origin) {
    if (origin.cluster().isEmpty() || origin.originCommit() < 1 || origin.originTimeMicros() < 1) {
      throw invalid("rows.sources: each needs a cluster, a commit and its time");
    }
    if (isTooLong(origin.cluster()) || isTooLong(origin.source()) || isTooLong(origin.licence())) {
      throw invalid("rows.sources: at most " + TEXT_BYTES_MAX + " UTF-8 bytes for each text");
    }
    return origin.recommitted();
  }

  private static boolean isTooLong(String text) {
    return text.length() > TEXT_BYTES_MAX
        || text.getBytes(StandardCharsets.UTF_8).length > TEXT_BYTES_MAX;
  }
}
