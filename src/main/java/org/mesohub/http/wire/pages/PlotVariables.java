package org.mesohub.http.wire.pages;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.VariableNames;

/** Resolves the parameter {@code var} of a plot: the names of panels, or of their curves. */
final class PlotVariables {
  private PlotVariables() {}

  /** The variables to read. Throws {@link InvalidQueryException} for one that no panel draws. */
  static List<String> of(List<String> names) {
    var variables = new LinkedHashSet<String>();
    names.forEach(name -> variables.addAll(of(name)));
    if (variables.contains("wind_speed")) {
      variables.add("wind_from_direction");
    }
    return List.copyOf(variables);
  }

  private static List<String> of(String name) {
    List<String> common = VariableNames.common(name);
    List<String> ids =
        common.isEmpty()
            ? List.of(VariableNames.find(name).map(named -> named.variable().id()).orElse(name))
            : common;
    for (Panel panel : Panel.ALL) {
      List<String> drawn = panel.curves().stream().map(Panel.Curve::variable).toList();
      if (panel.title().equalsIgnoreCase(name)) {
        return drawn;
      }
      List<String> named =
          ids.stream()
              .map(id -> id.replace("wind_from_direction", "wind_speed"))
              .filter(drawn::contains)
              .toList();
      if (!named.isEmpty()) {
        return named;
      }
    }
    throw new InvalidQueryException(
        "var: a plot does not draw '%s'; use %s, or one of their variables"
            .formatted(
                name,
                Panel.ALL.stream().map(PlotVariables::title).collect(Collectors.joining(", "))));
  }

  private static String title(Panel panel) {
    return panel.title().toLowerCase(Locale.ROOT);
  }
}
