package org.mesohub.grpc.call;

import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.StatusException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Right;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.GetObjectRequest;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ListObjectsRequest;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.ReportRequest;
import org.mesohub.proto.v1.StatObjectRequest;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.StatsRequest;

/**
 * Describes a public gRPC method that only the leader can serve. All other methods are served by
 * the node that receives the call.
 *
 * @param right the right that the caller needs
 * @param changes whether it may change what is stored, so that its loss leaves the outcome unknown
 * @param stalenessField number of the request's staleness bound field, which may let a follower
 *     serve it; 0 for none
 */
public record LeaderMethod(Right right, boolean changes, int stalenessField) {
  private static final String CONTRACT = "/grpcComm.CommunicationService/";

  /** The leader-only methods, by HTTP path. */
  static final Map<String, LeaderMethod> ALL =
      Map.ofEntries(
          observation("Put", Right.PUT, true),
          observation("PutFiles", Right.PUT, true),
          observation("Delete", Right.DELETE, true),
          observation("Revert", Right.DELETE, true),
          observation("Commits", Right.READ, false),
          read("Query", QueryRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          read("Latest", LatestRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          read("Stats", StatsRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          read("Stations", StationsRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          read("Days", DaysRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          observation("Rejects", Right.READ, false),
          observation("Follow", Right.READ, false),
          observation("Compact", Right.ADMIN, true),
          station("Edit", Right.CURATE),
          station("ListEdits", Right.READ),
          station("Show", Right.READ),
          station("Networks", Right.READ),
          Map.entry(
              "/mesohub.v1.ReportService/Report",
              new LeaderMethod(Right.READ, false, ReportRequest.MAX_STALENESS_MS_FIELD_NUMBER)),
          Map.entry("/mesohub.v1.OverviewService/List", new LeaderMethod(Right.READ, false, 0)),
          Map.entry("/mesohub.v1.AlertService/List", new LeaderMethod(Right.READ, false, 0)),
          Map.entry("/mesohub.v1.AlertService/Test", new LeaderMethod(Right.ADMIN, false, 0)),
          object("Put", Right.PUT, 0),
          object("Get", Right.READ, GetObjectRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          object("Stat", Right.READ, StatObjectRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          object("List", Right.READ, ListObjectsRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          object("Delete", Right.DELETE, 0),
          Map.entry("/mesohub.v1.BackupService/Backup", new LeaderMethod(Right.ADMIN, false, 0)),
          Map.entry("/mesohub.v1.BackupService/Restore", new LeaderMethod(Right.ADMIN, true, 0)),
          Map.entry("/mesohub.v1.BackupService/Repair", new LeaderMethod(Right.ADMIN, true, 0)),
          Map.entry(
              "/mesohub.v1.FederationService/Digests", new LeaderMethod(Right.PEER, false, 0)),
          Map.entry("/mesohub.v1.FederationService/Query", new LeaderMethod(Right.PEER, false, 0)),
          Map.entry(
              "/mesohub.v1.FederationService/Stations", new LeaderMethod(Right.PEER, false, 0)),
          Map.entry("/mesohub.v1.FederationService/Days", new LeaderMethod(Right.PEER, false, 0)),
          Map.entry("/mesohub.v1.FederationService/Object", new LeaderMethod(Right.PEER, false, 0)),
          Map.entry(
              "/mesohub.v1.FederationService/Objects", new LeaderMethod(Right.PEER, false, 0)),
          Map.entry(
              "/mesohub.v1.FederationService/Confirm", new LeaderMethod(Right.PEER, false, 0)),
          Map.entry(
              "/mesohub.v1.FederationService/TakeDeletions", new LeaderMethod(Right.PEER, true, 0)),
          peers("AddPeer"),
          peers("RemovePeer"),
          Map.entry("/mesohub.v1.FederationService/Give", new LeaderMethod(Right.PEER, false, 0)),
          Map.entry("/mesohub.v1.FederationService/Take", new LeaderMethod(Right.PEER, true, 0)),
          Map.entry(
              "/mesohub.v1.FederationService/Policies", new LeaderMethod(Right.PEER, true, 0)),
          cluster("TransferLeadership"),
          cluster("AddNode"),
          cluster("RemoveNode"),
          contract("putHandler", Right.PUT, true),
          contract("getHandler", Right.READ, false),
          contract("getUniqueDateIds", Right.READ, false));

  /**
   * Returns the status for a call whose leader was lost before the response was complete.
   *
   * @param sent whether the leader may have started the call
   */
  public StatusException lost(String cause, boolean sent) {
    if (!changes) {
      return new StatusException(GrpcStatus.UNAVAILABLE, cause + "; try again");
    }
    return sent
        ? new StatusException(
            GrpcStatus.UNKNOWN,
            cause + "; the change may have been committed: repeat with the same token")
        : new StatusException(GrpcStatus.UNAVAILABLE, cause + "; nothing was stored, try again");
  }

  private static Map.Entry<String, LeaderMethod> observation(
      String method, Right right, boolean changes) {
    return Map.entry(
        "/mesohub.v1.ObservationService/" + method, new LeaderMethod(right, changes, 0));
  }

  private static Map.Entry<String, LeaderMethod> read(String method, int stalenessField) {
    return Map.entry(
        "/mesohub.v1.ObservationService/" + method,
        new LeaderMethod(Right.READ, false, stalenessField));
  }

  private static Map.Entry<String, LeaderMethod> object(
      String method, Right right, int stalenessField) {
    return Map.entry(
        "/mesohub.v1.ObjectService/" + method,
        new LeaderMethod(right, right != Right.READ, stalenessField));
  }

  private static Map.Entry<String, LeaderMethod> station(String method, Right right) {
    return Map.entry(
        "/mesohub.v1.StationService/" + method, new LeaderMethod(right, right != Right.READ, 0));
  }

  private static Map.Entry<String, LeaderMethod> cluster(String method) {
    return Map.entry(
        "/mesohub.v1.ClusterService/" + method, new LeaderMethod(Right.ADMIN, true, 0));
  }

  private static Map.Entry<String, LeaderMethod> peers(String method) {
    return Map.entry(
        "/mesohub.v1.FederationService/" + method, new LeaderMethod(Right.ADMIN, true, 0));
  }

  private static Map.Entry<String, LeaderMethod> contract(
      String method, Right right, boolean changes) {
    return Map.entry(CONTRACT + method, new LeaderMethod(right, changes, 0));
  }

  /** Whether the call at a path may change what is stored. */
  public static boolean changes(@Nullable String path) {
    LeaderMethod call = at(path);
    return call != null && call.changes();
  }

  /** Returns the leader-only method at a path; null if the receiving node serves the path. */
  public static @Nullable LeaderMethod at(@Nullable String path) {
    return path == null ? null : ALL.get(path);
  }
}
