package org.mesohub.observation.station;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What a reader outside the organisation gets, for a fixed vocabulary. */
record DisclosureOracle(
    boolean indoor, Set<String> shown, Set<String> withheld, Set<String> chosen) {
  static final List<String> WEATHER = List.of("air_temperature", "wind_speed");
  static final List<String> INDOOR = List.of("indoor_temperature", "indoor key under the mat");
  static final List<String> UNKNOWN = List.of("radon", "gate_1234");
  static final List<String> PRIVATE = List.of("private_air_temperature", "private_AirTC_Max");
  static final List<String> CHECKS = List.of("spike", "range");

  boolean showsVariable(String name) {
    if (WEATHER.contains(name)) {
      return !withheld.contains(name);
    }
    return !PRIVATE.contains(name) && (shown.contains(name) || (indoor && INDOOR.contains(name)));
  }

  boolean showsRule(String variable) {
    return variable.equals("all") || WEATHER.contains(variable) || showsVariable(variable);
  }

  boolean showsAttribute(String name) {
    return name.equals("interval") || chosen.contains(name);
  }

  static String reason(String reason, boolean isPublic, boolean isRule) {
    return isPublic ? reason : isRule ? "(private)" : "";
  }

  /** Empty for a note that is withheld. */
  String note(String text, boolean isPublic) {
    String[] words = text.split(" ", 3);
    if (words[0].equals("[dismissed]")) {
      var checks = new ArrayList<>(List.of(words[1].split(",", -1)));
      checks.retainAll(CHECKS);
      var variables = new ArrayList<>(List.of(words[2].split(",", -1)));
      variables.removeIf(
          name -> !showsVariable(name) || !(WEATHER.contains(name) || shown.contains(name)));
      if (!checks.isEmpty()) {
        return variables.isEmpty()
            ? ""
            : "[dismissed] " + String.join(",", checks) + " " + String.join(",", variables);
      }
    }
    return isPublic || text.equals("[maintenance]") ? text : "";
  }
}
