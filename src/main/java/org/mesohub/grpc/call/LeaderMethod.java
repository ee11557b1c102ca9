package org.mesohub.grpc.call;

import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.StatusException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Right;
import org.mesohub.proto.v1.CheckRequest;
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
 * @param right the right that the caller needs; null if the method authenticates it
 * @param changes whether it may change what is stored, so that its loss leaves the outcome unknown
 * @param stalenessField number of the request's staleness bound field, which may let a follower
 *     serve it; 0 for none
 */
public record LeaderMethod(@Nullable Right right, boolean changes, int stalenessField) {
  private static final String V1 = "/mesohub.v1.";
  private static final String CONTRACT = "/grpcComm.CommunicationService/";

  /** The leader-only methods, by HTTP path. */
  static final Map<String, LeaderMethod> ALL =
      Map.ofEntries(
          change(V1 + "ObservationService/Put", Right.PUT),
          change(V1 + "ObservationService/PutFiles", Right.PUT),
          read(V1 + "ObservationService/FindPut", Right.PUT),
          change(V1 + "ObservationService/Delete", Right.DELETE),
          change(V1 + "ObservationService/Revert", Right.DELETE),
          read(V1 + "ObservationService/Commits", Right.READ),
          read(V1 + "ObservationService/FindCommit", Right.READ),
          stale(V1 + "ObservationService/Query", QueryRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          stale(V1 + "ObservationService/Latest", LatestRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          stale(V1 + "ObservationService/Stats", StatsRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          stale(V1 + "ObservationService/Stations", StationsRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          stale(V1 + "ObservationService/Days", DaysRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          read(V1 + "ObservationService/Rejects", Right.READ),
          read(V1 + "ObservationService/Follow", Right.READ),
          change(V1 + "ObservationService/Compact", Right.ADMIN),
          change(V1 + "StationService/Edit", Right.CURATE),
          change(V1 + "StationService/Aside", Right.CURATE),
          read(V1 + "StationService/ListEdits", Right.READ),
          read(V1 + "StationService/Show", Right.READ),
          read(V1 + "StationService/Networks", Right.READ),
          stale(V1 + "ReportService/Report", ReportRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          read(V1 + "ReportService/Workbook", Right.READ),
          stale(V1 + "CheckService/Check", CheckRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          read(V1 + "OverviewService/List", Right.READ),
          read(V1 + "SensorService/List", Right.READ),
          change(V1 + "SensorService/Set", Right.CURATE),
          change(V1 + "SensorService/Forget", Right.CURATE),
          change(V1 + "ConsoleService/Create", Right.PUT),
          read(V1 + "ConsoleService/List", Right.PUT),
          change(V1 + "ConsoleService/Revoke", Right.PUT),
          read(V1 + "AlertService/List", Right.READ),
          read(V1 + "AlertService/Test", Right.ADMIN),
          read(V1 + "AlertService/TestDraft", Right.CURATE),
          read(V1 + "AlertService/Replay", Right.READ),
          change(V1 + "AlertService/Set", Right.CURATE),
          change(V1 + "AlertService/Remove", Right.CURATE),
          change(V1 + "ObjectService/Put", Right.PUT),
          stale(V1 + "ObjectService/Get", GetObjectRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          stale(V1 + "ObjectService/Stat", StatObjectRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          stale(V1 + "ObjectService/List", ListObjectsRequest.MAX_STALENESS_MS_FIELD_NUMBER),
          change(V1 + "ObjectService/Delete", Right.DELETE),
          read(V1 + "BackupService/Backup", Right.ADMIN),
          change(V1 + "BackupService/Restore", Right.ADMIN),
          change(V1 + "BackupService/Repair", Right.ADMIN),
          read(V1 + "FederationService/Digests", Right.PEER),
          read(V1 + "FederationService/Query", Right.PEER),
          read(V1 + "FederationService/Ask", Right.PEER),
          read(V1 + "FederationService/Stations", Right.PEER),
          read(V1 + "FederationService/Days", Right.PEER),
          read(V1 + "FederationService/Object", Right.PEER),
          read(V1 + "FederationService/Objects", Right.PEER),
          read(V1 + "FederationService/Confirm", Right.PEER),
          read(V1 + "FederationService/Validate", Right.PEER),
          change(V1 + "FederationService/TakeDeletions", Right.PEER),
          change(V1 + "FederationService/AddPeer", Right.ADMIN),
          change(V1 + "FederationService/RemovePeer", Right.ADMIN),
          read(V1 + "FederationService/Give", Right.PEER),
          read(V1 + "FederationService/ReturnEdits", Right.PEER),
          change(V1 + "FederationService/Take", Right.PEER),
          change(V1 + "FederationService/Policies", Right.PEER),
          change(V1 + "LinkService/Redeem", null),
          read(V1 + "LinkService/Members", Right.PEER),
          read(V1 + "LinkService/Reclaim", Right.PEER),
          change(V1 + "SettingsService/InvitePeer", Right.ADMIN),
          change(V1 + "SettingsService/InviteNode", Right.ADMIN),
          change(V1 + "SettingsService/JoinPeer", Right.ADMIN),
          change(V1 + "SettingsService/SeparatePeer", Right.ADMIN),
          change(V1 + "SettingsService/Share", Right.ADMIN),
          change(V1 + "SettingsService/Unshare", Right.ADMIN),
          change(V1 + "SettingsService/Copy", Right.ADMIN),
          change(V1 + "SettingsService/CreateToken", Right.ADMIN),
          change(V1 + "SettingsService/Publish", Right.ADMIN),
          change(V1 + "SettingsService/Disclose", Right.ADMIN),
          change(V1 + "SettingsService/SetSite", Right.ADMIN),
          change(V1 + "SettingsService/SetDelivery", Right.ADMIN),
          change(V1 + "SettingsService/RemoveDelivery", Right.ADMIN),
          change(V1 + "SettingsService/TestDelivery", Right.ADMIN),
          read(V1 + "SettingsService/ListDeliveries", Right.ADMIN),
          change(V1 + "SettingsService/ResumeAccess", Right.ADMIN),
          change(V1 + "SettingsService/Reclaim", Right.ADMIN),
          read(V1 + "SettingsService/ListAccess", Right.ADMIN),
          read(V1 + "SettingsService/PreviewPublication", Right.ADMIN),
          read(V1 + "SettingsService/ListTokens", Right.ADMIN),
          change(V1 + "SettingsService/RevokeToken", Right.ADMIN),
          change(V1 + "SettingsService/RenameNetwork", Right.ADMIN),
          change(V1 + "SettingsService/NameCluster", Right.ADMIN),
          change(V1 + "ClusterService/TransferLeadership", Right.ADMIN),
          change(V1 + "ClusterService/AddNode", Right.ADMIN),
          change(V1 + "ClusterService/RemoveNode", Right.ADMIN),
          change(CONTRACT + "putHandler", Right.PUT),
          read(CONTRACT + "getHandler", Right.READ),
          read(CONTRACT + "getUniqueDateIds", Right.READ));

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

  private static Map.Entry<String, LeaderMethod> change(String path, @Nullable Right right) {
    return Map.entry(path, new LeaderMethod(right, true, 0));
  }

  private static Map.Entry<String, LeaderMethod> read(String path, Right right) {
    return Map.entry(path, new LeaderMethod(right, false, 0));
  }

  /** A read whose request may allow a stale result. */
  private static Map.Entry<String, LeaderMethod> stale(String path, int stalenessField) {
    return Map.entry(path, new LeaderMethod(Right.READ, false, stalenessField));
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
