package org.mesohub.grpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.mesohub.proto.contract.ContractProto;
import org.mesohub.proto.v1.Alerts;
import org.mesohub.proto.v1.BackupProto;
import org.mesohub.proto.v1.Checks;
import org.mesohub.proto.v1.Cluster;
import org.mesohub.proto.v1.Consoles;
import org.mesohub.proto.v1.Federation;
import org.mesohub.proto.v1.Link;
import org.mesohub.proto.v1.Objects;
import org.mesohub.proto.v1.Observations;
import org.mesohub.proto.v1.Overview;
import org.mesohub.proto.v1.Reports;
import org.mesohub.proto.v1.Sensors;
import org.mesohub.proto.v1.Settings;
import org.mesohub.proto.v1.Stations;

class LeaderMethodTest {
  /** Whoever adds a method decides here where it is answered. */
  @Test
  void everyPublicMethodIsAnsweredByTheLeaderOrWhereItLands() {
    var all = new TreeSet<String>();
    for (ServiceDescriptor service :
        List.of(
            Observations.getDescriptor().findServiceByName("ObservationService"),
            Stations.getDescriptor().findServiceByName("StationService"),
            Overview.getDescriptor().findServiceByName("OverviewService"),
            Reports.getDescriptor().findServiceByName("ReportService"),
            Checks.getDescriptor().findServiceByName("CheckService"),
            Alerts.getDescriptor().findServiceByName("AlertService"),
            Sensors.getDescriptor().findServiceByName("SensorService"),
            Consoles.getDescriptor().findServiceByName("ConsoleService"),
            Cluster.getDescriptor().findServiceByName("ClusterService"),
            BackupProto.getDescriptor().findServiceByName("BackupService"),
            Objects.getDescriptor().findServiceByName("ObjectService"),
            Federation.getDescriptor().findServiceByName("FederationService"),
            Settings.getDescriptor().findServiceByName("SettingsService"),
            Link.getDescriptor().findServiceByName("LinkService"),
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
