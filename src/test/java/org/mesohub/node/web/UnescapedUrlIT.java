package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;

class UnescapedUrlIT {
  @Test
  void lettersBeyondAsciiMeanTheSameWithoutTheirEscapes(@TempDir Path folder) throws IOException {
    try (var node = new NodeFixture(folder)) {
      node.put(
          "network,station,time,air_temperature[Cel]\nno,Tromsø,2024-07-01T12:00Z,11.5\n"
              .getBytes(UTF_8));

      for (String url :
          List.of(
              "/stats.csv?station=no/Tromsø&var=air_temperature&stat=mean&every=all",
              "/erddap/tabledap/observations.csv?air_temperature&station=%22Tromsø%22",
              "/v2/stations/latest?stid=Tromsø",
              "http://localhost/v2/stations/latest?stid=Tromsø",
              "/edr/collections/insitu-observations/locations/Tromsø?datetime=2024-07-01T12:00:00Z")) {
        assertThat(get(node.port(), url)).as(url).startsWith("HTTP/1.1 200").contains("11.5");
      }
    }
  }

  private static String get(int port, String url) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(30_000);
      String head = "GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(head.formatted(url).getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
