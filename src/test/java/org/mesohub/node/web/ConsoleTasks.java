package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.mesohub.node.HttpProbe;

/** A new station and its console. */
record ConsoleTasks(ManagedNode node) {
  private static final String ZONE = "Europe/Brussels";
  private static final Pattern KEY = Pattern.compile("Console [0-9a-f]{10}");

  void addStationAndConsole() throws Exception {
    try (User user = node.signIn(ManagedNode.MANAGER, "phone")) {
      user.press("Stations").press("Add station").fill("Network", "orchard");
      user.fill("Station id", "SHED").fill("Latitude", "51.05").fill("Longitude", "3.72");
      user.fill("Time zone", ZONE).press("Add station");

      user.manage("Connect a console").sees("No key is stored", "the server's own computer");
      user.choose("Console", "Other").press("Create key");
      String other = user.valueOf("Path") + "ID=1&PASSWORD=" + user.valueOf("Station key");
      user.press("Done").manage("Connect a console").sees("No recent report").press("Create key");
      assertThat(user.valueOf("Server")).isEqualTo("127.0.0.1");
      assertThat(user.valueOf("Port")).isEqualTo(String.valueOf(node.node.port()));
      String path = user.sees("Waiting for the first report").valueOf("Path");

      send(path, "dateutc=now&tempf=54.5&humidity=71&dailyrainin=0.50&baromabsin=29.53")
          .expect(200);
      // The station's latest row is then that of the other console.
      node.http.get(other + "&tempf=86&dateutc=" + node.now().plusSeconds(5)).expect(200);
      var local = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm").withZone(ZoneId.of(ZONE));
      user.sees("Connected", local.format(node.now()), "12.5 °C", "71 %", "12.7 mm", "1000 hPa");
      user.seesNo("30 °C").seesNo("clock").look("console");

      user.press("Done").manage("Connect a console").sees("Last report", "by manager");
      user.look("console-keys");
      for (String key : KEY.matcher(user.text()).results().map(MatchResult::group).toList()) {
        user.in(key).press("Revoke");
        user.press("Revoke key").sees("Create key").seesNo(key);
      }
      send(path, "tempf=50").expect(401);
      addressSuitsThePage(user);
    }
  }

  private static void addressSuitsThePage(User user) throws Exception {
    String open = "publicPort: {number: 8080}";
    assertThat(target(user, open, "http://farm.example/")).isEqualTo("farm.example:80 ");
    assertThat(target(user, open, "http://localhost:8080/")).contains("only on this computer");
    assertThat(target(user, open, "https://farm.example/")).isEqualTo("none");
    assertThat(target(user, "listener: {number: 8090}", "https://farm.example/"))
        .isEqualTo("farm.example:8090 ");
  }

  private static String target(User user, String ports, String page) throws Exception {
    String script =
        """
        import(new URL('station/console-settings.js', document.querySelector('script[src]').src))
          .then((module) => module.targetOf({%s}, new URL('%s')))
          .then((to) => to ? `${to.host}:${to.port} ${to.warning}` : 'none')
        """;
    return user.browser().value(script.formatted(ports, page));
  }

  private HttpProbe.Reply send(String path, String form) {
    return node.http.send(node.http.request(path).POST(BodyPublishers.ofString(form)));
  }
}
