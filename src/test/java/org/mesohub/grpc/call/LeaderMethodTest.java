package org.mesohub.grpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.mesohub.proto.contract.ContractProto;
import org.mesohub.proto.v1.AlertServiceGrpcService;
import org.mesohub.proto.v1.AnswerServiceGrpcService;
import org.mesohub.proto.v1.BackupServiceGrpcService;
import org.mesohub.proto.v1.CheckServiceGrpcService;
import org.mesohub.proto.v1.ClusterServiceGrpcService;
import org.mesohub.proto.v1.ConsoleServiceGrpcService;
import org.mesohub.proto.v1.FederationServiceGrpcService;
import org.mesohub.proto.v1.LinkServiceGrpcService;
import org.mesohub.proto.v1.ObjectServiceGrpcService;
import org.mesohub.proto.v1.ObservationServiceGrpcService;
import org.mesohub.proto.v1.OverviewServiceGrpcService;
import org.mesohub.proto.v1.ReportServiceGrpcService;
import org.mesohub.proto.v1.SensorServiceGrpcService;
import org.mesohub.proto.v1.SettingsServiceGrpcService;
import org.mesohub.proto.v1.StationServiceGrpcService;

class LeaderMethodTest {
  /** Whoever adds a method decides here where it is answered. */
  @Test
  void everyPublicMethodIsAnsweredByTheLeaderOrWhereItLands() {
    var all = new TreeSet<String>();
    for (ServiceDescriptor service :
        List.of(
            ObservationServiceGrpcService.SERVICE_DESCRIPTOR,
            StationServiceGrpcService.SERVICE_DESCRIPTOR,
            OverviewServiceGrpcService.SERVICE_DESCRIPTOR,
            ReportServiceGrpcService.SERVICE_DESCRIPTOR,
            CheckServiceGrpcService.SERVICE_DESCRIPTOR,
            AlertServiceGrpcService.SERVICE_DESCRIPTOR,
            AnswerServiceGrpcService.SERVICE_DESCRIPTOR,
            SensorServiceGrpcService.SERVICE_DESCRIPTOR,
            ConsoleServiceGrpcService.SERVICE_DESCRIPTOR,
            ClusterServiceGrpcService.SERVICE_DESCRIPTOR,
            BackupServiceGrpcService.SERVICE_DESCRIPTOR,
            ObjectServiceGrpcService.SERVICE_DESCRIPTOR,
            FederationServiceGrpcService.SERVICE_DESCRIPTOR,
            SettingsServiceGrpcService.SERVICE_DESCRIPTOR,
            LinkServiceGrpcService.SERVICE_DESCRIPTOR,
            ContractProto.getDescriptor().findServiceByName("CommunicationService"))) {
      service
          .getMethods()
          .forEach(method -> all.add("/" + service.getFullName() + "/" + method.getName()));
    }
    var here = new TreeSet<>(all);
    here.removeAll(LeaderMethod.ALL.keySet());
    assertThat(all).containsAll(LeaderMethod.ALL.keySet());
    assertThat(here).containsExactlyInAnyOrderElementsOf(answeredHere());
  }

  private static Set<String> answeredHere() {
    return Set.of(
        "/mesohub.v1.ObservationService/Status",
        "/mesohub.v1.ObservationService/Scrub",
        "/mesohub.v1.ClusterService/Status",
        "/mesohub.v1.ClusterService/Contacts",
        "/mesohub.v1.ConsoleService/Ports",
        "/mesohub.v1.FederationService/Peers",
        "/mesohub.v1.FederationService/Link",
        "/mesohub.v1.LinkService/Connect",
        "/grpcComm.CommunicationService/ping",
        "/grpcComm.CommunicationService/updateBloomFilter",
        "/grpcComm.CommunicationService/getLeaderNode",
        "/grpcComm.CommunicationService/getClientStatus");
  }
}
