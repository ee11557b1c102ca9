package org.mesohub.surface;

import org.junit.jupiter.api.Test;

/** Everything released is still there, and nothing is released by accident. */
class SurfaceTest {

  @Test
  void commandsFlagsAndExitCodes() throws Exception {
    CommandSurface.read().check("commands.txt");
  }

  @Test
  void configurationKeys() throws Exception {
    ConfigSurface.read().check("configuration.txt");
  }

  @Test
  void httpRoutes() throws Exception {
    RouteSurface.read().check("routes.txt");
  }

  @Test
  void metricNames() throws Exception {
    MetricSurface.names().check("metrics.txt");
  }

  @Test
  void protos() throws Exception {
    ProtoSurface.read().check("protos.txt");
  }
}
