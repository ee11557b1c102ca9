package org.mesohub.grpc.service;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.grpc.server.Service;
import java.util.List;
import java.util.stream.Collectors;
import org.mesohub.api.Backups;
import org.mesohub.api.Damage;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Repairs;
import org.mesohub.api.Right;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.grpc.wire.DamageCodec;
import org.mesohub.proto.v1.BackupHeader;
import org.mesohub.proto.v1.BackupProto;
import org.mesohub.proto.v1.RepairRequest;
import org.mesohub.proto.v1.RepairResponse;
import org.mesohub.proto.v1.RestoreResponse;
import org.mesohub.proto.v1.StatusResponse;
import org.mesohub.storage.segment.ChunkId;

/** Serves {@code mesohub.v1.BackupService}. */
public final class BackupApi {
  /** Most bytes of a catalogue in one message. */
  static final int PIECE_BYTES_MAX = 1 << 20;

  /** Most chunks requested or sent by one message. */
  static final int CHUNKS_MAX = 64;

  /** Most lost chunks named by one message; a request with as many stays below 4 MiB. */
  private static final int LOST_IDS_MAX = 100_000;

  private BackupApi() {}

  public static Service of(ServiceContext context, NodeApi node) {
    return context.service(BackupProto.getDescriptor().findServiceByName("BackupService")).stream(
            "Backup", Right.ADMIN, call -> BackupCall.handle(node.calledBy(call.caller()), call))
        .stream(
            "Restore", Right.ADMIN, call -> RestoreCall.handle(node.calledBy(call.caller()), call))
        .unary(
            "Repair",
            Right.ADMIN,
            RepairRequest.parser(),
            (principal, request) -> repair(node.calledBy(principal.caller()), request))
        .build();
  }

  /** The part of a node's status that concerns backups; empty for a limited caller. */
  static StatusResponse status(NodeApi node, Principal principal) {
    var status = StatusResponse.newBuilder();
    if (principal.scope().isAll()) {
      Backups backups = node.calledBy(principal.caller()).backups();
      status.setLastBackupUs(backups.lastBackupMicros());
      if (backups.hasPausedAccess()) {
        status.addProblems(
            "access is paused since a restore: list it with 'mesohub access resume --dry-run', then resume it");
      }
    }
    return status.build();
  }

  private static Future<RepairResponse> repair(NodeApi node, RepairRequest request) {
    return switch (request.getStepCase()) {
      case CHECK ->
          node.backups().repairs().check(request.getCheck().getReadAll()).map(BackupApi::checked);
      case REFILL ->
          node.backups()
              .repairs()
              .refill(RestoreCall.chunks(request.getRefill()))
              .map(RepairResponse.getDefaultInstance());
      case DROP ->
          node.backups()
              .repairs()
              .drop(
                  request.getDrop().getIdsList().stream()
                      .map(BackupApi::id)
                      .collect(Collectors.toSet()),
                  request.getDrop().getDryRun())
              .map(dropped ->
                  RepairResponse.newBuilder().setDropped(DamageCodec.report(dropped)).build());
      case STEP_NOT_SET -> throw invalid("a repair request must contain check, refill or drop");
    };
  }

  private static RepairResponse checked(Damage damage) {
    return RepairResponse.newBuilder()
        .setDamage(DamageCodec.report(damage, Integer.MAX_VALUE))
        .addAllLostIds(
            damage.ids().stream()
                .limit(LOST_IDS_MAX)
                .map(id -> ByteString.copyFrom(id.hash()))
                .toList())
        .build();
  }

  static BackupHeader header(Backups.Copy copy) {
    Repairs.Dropped leftOut = copy.leftOut();
    BackupHeader header =
        header(copy.header()).toBuilder().addAllOmittedSecrets(copy.omittedSecrets()).build();
    return leftOut == null
        ? header
        : header.toBuilder().setLeftOut(DamageCodec.report(leftOut)).build();
  }

  static BackupHeader header(Backups.Header header) {
    return BackupHeader.newBuilder()
        .setFormat(header.format())
        .setCluster(header.cluster())
        .setCommit(header.commit())
        .setTimeUs(header.timeMicros())
        .setCatalogueBytes(header.catalogueBytes())
        .setChunks(header.chunks())
        .setBytes(header.bytes())
        .setCatalogueId(ByteString.copyFrom(header.catalogueId().hash()))
        .build();
  }

  static Backups.Header header(BackupHeader header) {
    return new Backups.Header(
        header.getFormat(),
        header.getCluster(),
        header.getCommit(),
        header.getTimeUs(),
        header.getCatalogueBytes(),
        header.getChunks(),
        header.getBytes(),
        id(header.getCatalogueId()));
  }

  static RestoreResponse restored(Backups.Restored restored, List<String> settings) {
    return RestoreResponse.newBuilder()
        .setCommit(restored.commit())
        .setDays(restored.days())
        .setRows(restored.rows())
        .setChunks(restored.chunks())
        .setBytes(restored.bytes())
        .addAllSettings(settings)
        .build();
  }

  static ChunkId id(ByteString hash) {
    if (hash.size() != ChunkId.BYTES) {
      throw invalid("an id has " + ChunkId.BYTES + " bytes, not " + hash.size());
    }
    return ChunkId.ofHash(hash.toByteArray());
  }
}
