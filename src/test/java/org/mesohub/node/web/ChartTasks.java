package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

/** The tasks of the Charts page. The expected figures were computed from the files. */
final class ChartTasks {
  private ChartTasks() {}

  static void severalStations(ManagedNode node, String device) throws Exception {
    try (User user = node.withVlinder().signIn(ManagedNode.MANAGER, device)) {
      open(user, "vlinder01", "2022-12-30", "2022-12-30");
      user.press("Add neighbours").sees("vlinder28", "vlinder02", "vlinder27", "6.9 km");
      user.seesNo("vlinder05").press("Add neighbours");
      user.in("Vlinder/vlinder24").sees("14 °C 15.8 °C 19.7 °C 100%");
      user.in("Vlinder/vlinder01").sees("14.2 °C 16.6 °C 20.6 °C 100%");
      user.look("charts");

      // The readings of vlinder01's daily counter add up to 869.4.
      user.choose("Variable", "Precipitation").sees("Precipitation per hour");
      user.in("Vlinder/vlinder01").sees("10.6 mm");
      user.in("Vlinder/vlinder25").sees("3.6 mm");
      user.browser().screenshot("manager-" + device + "-charts-rain");

      user.choose("Variable", "Globe");
      user.in("Vlinder/vlinder02").sees("12.8", "18.1", "31", "67%");
      user.in("Vlinder/vlinder01").sees("Does not measure this");
    }
  }

  static void degreeDaysAndEt0(ManagedNode node) throws Exception {
    try (User user = node.withInmet().signIn(ManagedNode.MANAGER, "desktop")) {
      open(user, "A601", "2022-11-01", "2022-11-30");
      User row = user.in("inmet/A601");
      user.choose("Variable", "Solar radiation");
      row.sees("538.5 MJ/m²");
      user.choose("Variable", "Evapotranspiration");
      row.sees("118.1 mm 0 of 30", "fewer than 3 whole years");
      user.choose("Variable", "Accumulated precipitation");
      row.sees("207.8 mm 0 of 30");
      user.choose("Variable", "Cooling degree days").sees("base 18 °C", "165.2 °C·d");
      user.choose("Variable", "Growing degree days").sees("base 10 °C", "405.2 °C·d");

      user.fill("Add a station…", "A637").browser().press("Enter");
      user.in("inmet/A637").sees("incomplete 10 of 30");
      user.sees("2022-11-01 to 2022-11-10").look("degree-days");

      user.fill("Base, °C", "5").browser().press("Tab");
      row.sees("555.2 °C·d");
      user.choose("Units", "°F").sees("base 41 °F", "999.4 °F·d");
      assertThat(user.valueOf("Base, °F")).isEqualTo("41");
    }
  }

  private static void open(User user, String station, String first, String last) throws Exception {
    user.press("Charts").fill("Add a station…", station).browser().press("Enter");
    user.sees("Lowest").fill("First day", first).sees(first + " 00:00 to");
    user.fill("Last day", last).sees(last + " 23:59");
  }
}
