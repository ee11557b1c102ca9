package org.mesohub.web.pages;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.query.VariableNames;

/** Resolves the parameter {@code var} of a plot: the names of panels, or of their curves. */
final class PlotVariables {
  /** Characters of a panel's title that stand for it, as in {@code temp} and {@code precip}. */
  private static final int PREFIX_MIN = 4;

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
    String title = name.toLowerCase(Locale.ROOT).replaceFirst("^rain$", "precipitation");
    String id =
        VariableNames.find(name)
            .map(named -> named.variable().id())
            .orElse(name)
            .replace("wind_from_direction", "wind_speed");
    for (Panel panel : Panel.ALL) {
      List<String> drawn = panel.curves().stream().map(Panel.Curve::variable).toList();
      if (title.length() >= PREFIX_MIN && title(panel).startsWith(title)) {
        return drawn;
      }
      if (drawn.contains(id)) {
        return List.of(id);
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
