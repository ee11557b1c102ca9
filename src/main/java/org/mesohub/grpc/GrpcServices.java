package org.mesohub.grpc;

import io.vertx.core.Vertx;
import io.vertx.grpc.server.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Alerts;
import org.mesohub.api.ClusterApi;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Sensors;
import org.mesohub.api.SharedPeers;
import org.mesohub.api.access.NetworkDescriptions;
import org.mesohub.api.admission.RelayTurns;
import org.mesohub.grpc.call.Authenticator;
import org.mesohub.grpc.call.ObjectReadLimiter;
import org.mesohub.grpc.call.ProxiedCallers;
import org.mesohub.grpc.call.ServiceContext;
import org.mesohub.grpc.legacy.LegacyAccessPolicy;
import org.mesohub.grpc.legacy.LegacyService;
import org.mesohub.grpc.peer.FederationService;
import org.mesohub.grpc.service.AlertApi;
import org.mesohub.grpc.service.BackupApi;
import org.mesohub.grpc.service.CallContexts;
import org.mesohub.grpc.service.CheckApi;
import org.mesohub.grpc.service.ClusterService;
import org.mesohub.grpc.service.HealthService;
import org.mesohub.grpc.service.ObjectCalls;
import org.mesohub.grpc.service.ObservationApi;
import org.mesohub.grpc.service.OverviewApi;
import org.mesohub.grpc.service.QuestionCall;
import org.mesohub.grpc.service.Reflection;
import org.mesohub.grpc.service.ReportApi;
import org.mesohub.grpc.service.SensorApi;
import org.mesohub.grpc.service.StationApi;
import org.mesohub.http.Readiness;
import org.mesohub.http.WebGuard;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.query.question.Owners;

/**
 * The dependencies of the public services.
 *
 * @param node the API that they serve
 * @param results the result cache
 * @param objects the concurrency limits of object downloads
 * @param principals authenticates and authorizes callers
 * @param readiness the source of the health status
 * @param cluster the nodes as this one sees them; null: ClusterService is not served
 * @param federation other clusters; null: FederationService is not served
 * @param guard the memory and disk budget that statistics share with HTTP responses
 * @param mqtt the state of the brokers, as lines for an operator
 * @param problems the outages of services that this node uses; must not block
 */
public record GrpcServices(
    NodeApi node,
    ResultCache results,
    RelayTurns objects,
    Principals principals,
    GrpcMetrics metrics,
    Readiness readiness,
    @Nullable ClusterApi cluster,
    @Nullable Federated federation,
    WebGuard guard,
    Alerts alerts,
    Supplier<List<String>> mqtt,
    Supplier<List<String>> problems,
    NetworkDescriptions networks,
    @Nullable Sensors sensors,
    @Nullable ConsoleApi consoles) {
  public GrpcServices {}

  /** Creates services without alerts, MQTT and descriptions of networks. */
  public GrpcServices(
      NodeApi node,
      ResultCache results,
      RelayTurns objects,
      Principals principals,
      GrpcMetrics metrics,
      Readiness readiness,
      @Nullable ClusterApi cluster,
      @Nullable Federated federation,
      WebGuard guard) {
    this(
        node,
        results,
        objects,
        principals,
        metrics,
        readiness,
        cluster,
        federation,
        guard,
        Alerts.NONE,
        List::of,
        List::of,
        NetworkDescriptions.NONE,
        null,
        null);
  }

  /**
   * The dependencies of the federation service.
   *
   * @param list adds and removes peers
   * @param nodeId id of this node
   */
  public record Federated(
      FederationApi api,
      SharedPeers list,
      String nodeId,
      List<SettingsCall<?>> settings,
      @Nullable Function<ServiceContext, Service> links,
      Owners owners) {
    public Federated {}
  }

  private LegacyAccessPolicy legacyPolicy() {
    return new LegacyAccessPolicy(federation == null ? null : federation.api());
  }

  /** Creates the services for calls that other members proxy to this node. */
  List<Service> relayed(Vertx vertx) {
    return own(vertx, new ProxiedCallers(principals));
  }

  private List<Service> own(Vertx vertx, Authenticator authenticator) {
    var services = new ArrayList<Service>();
    var context = new ServiceContext(vertx, authenticator, metrics);
    var limiter = new ObjectReadLimiter(objects);
    FederationApi policies = federation == null ? null : federation.api();
    var alertApi = new AlertApi(alerts, policies);
    var contexts =
        new CallContexts(
            node,
            policies,
            guard,
            networks,
            federation == null ? Owners.NONE : federation.owners());
    services.add(
        ObservationApi.of(context, contexts, principals, results, alertApi, mqtt, problems));
    services.add(StationApi.of(context, node, networks, policies));
    services.add(OverviewApi.of(context, contexts));
    services.add(new CheckApi(contexts).service(context));
    services.add(new ReportApi(contexts, results).service(context));
    services.add(alertApi.service(context));
    services.add(ObjectCalls.of(context, node, limiter));
    services.add(BackupApi.of(context, node));
    services.add(LegacyService.of(context, node, policies, results, legacyPolicy(), limiter));
    if (sensors != null) {
      services.add(new SensorApi(vertx, sensors).service(context));
    }
    if (consoles != null) {
      services.add(consoles.service(context));
    }
    if (cluster != null) {
      services.add(ClusterService.of(context, cluster));
    }
    if (federation != null) {
      services.add(SettingsCall.service(context, federation.settings()));
      if (federation.links() != null) {
        services.add(federation.links().apply(context));
      }
      services.add(
          FederationService.of(
              context,
              node,
              federation.api(),
              federation.list(),
              federation.nodeId(),
              limiter,
              principals,
              guard,
              new QuestionCall(contexts)::serve));
    }
    return services;
  }

  /** Creates all public services, to be bound to one server. */
  List<Service> services(Vertx vertx) {
    return described(vertx, own(vertx, principals));
  }

  /**
   * Creates only the services of the 2018 contract, health and reflection, to be bound to one
   * server.
   */
  List<Service> contract(Vertx vertx) {
    var context = new ServiceContext(vertx, principals, metrics);
    var services = new ArrayList<Service>();
    FederationApi policies = federation == null ? null : federation.api();
    services.add(
        LegacyService.of(
            context, node, policies, results, legacyPolicy(), new ObjectReadLimiter(objects)));
    return described(vertx, services);
  }

  private List<Service> described(Vertx vertx, List<Service> services) {
    var context = new ServiceContext(vertx, principals, metrics);
    Set<String> served =
        services.stream()
            .map(service -> service.name().fullyQualifiedName())
            .collect(Collectors.toUnmodifiableSet());
    services.add(HealthService.of(context, readiness, served));
    services.addAll(Reflection.of(context, List.copyOf(services)));
    return services;
  }
}
