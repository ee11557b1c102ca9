package org.mesohub.node.service;

import static org.mesohub.api.ApiException.invalid;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.Sensitivity;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.storage.scan.VariableNames;

/**
 * Changes a {@link Disclosure} by the items that an administrator names. A name that means nothing
 * fails as INVALID, since a mistyped one would leave a sensor shown.
 *
 * @param headings finds the variables that sensor records give a heading
 */
record DisclosureItems(NetworkContents contents, Function<String, List<String>> headings) {
  private static final String INDOOR = "indoor";
  private static final String UNKNOWN = "unknown";
  private static final String ATTRIBUTE = "attribute:";
  private static final Set<String> POSITION = Set.of("latitude", "longitude", "surface_altitude");

  /** Shows or withholds all indoor sensors, whatever was chosen for single ones. */
  static Disclosure withIndoor(Disclosure before, boolean shows) {
    var shown = new TreeSet<>(before.shown());
    shown.removeIf(id -> Sensitivity.of(id) == Sensitivity.INDOOR);
    return new Disclosure(false, shows, shown, before.withheld(), before.attributes());
  }

  Disclosure change(Disclosure before, String item, boolean shows) {
    if (item.equals(INDOOR)) {
      return withIndoor(before, shows);
    }
    var shown = new TreeSet<>(before.shown());
    var withheld = new TreeSet<>(before.withheld());
    var attributes = new TreeSet<>(before.attributes());
    boolean indoor = before.indoor();
    if (item.startsWith(ATTRIBUTE)) {
      set(attributes, attribute(item.substring(ATTRIBUTE.length()), before), shows);
    } else {
      for (String id : variables(item, before)) {
        Sensitivity kind = Sensitivity.of(id);
        requireChoice(id, kind, shows);
        if (kind == Sensitivity.WEATHER) {
          // The same instrument reports its extremes.
          Stream.concat(
                  Stream.of(id),
                  new Target(id, null, Target.ANY, Target.ANY)
                      .variables().stream()
                          .filter(one -> Sensitivity.of(one) == Sensitivity.WEATHER))
              .forEach(one -> set(withheld, one, !shows));
          if (!shows) {
            // A logger's values may also be stored under their heading.
            shown.removeIf(own -> headings.apply(own).stream().anyMatch(withheld::contains));
          }
          continue;
        }
        if (kind == Sensitivity.INDOOR && indoor && !shows) {
          indoor = false;
          shown.addAll(contents.variables(Sensitivity.INDOOR));
        }
        set(shown, id, shows);
      }
    }
    return new Disclosure(false, indoor, shown, withheld, attributes);
  }

  private static void set(Set<String> names, String name, boolean isIn) {
    if (isIn) {
      names.add(name);
    } else {
      names.remove(name);
    }
  }

  private static void requireChoice(String id, Sensitivity kind, boolean shows) {
    if (shows && kind == Sensitivity.PRIVATE) {
      throw ApiException.of(
          ApiException.Reason.INVALID,
          id
              + " is marked as private: give its heading another meaning with mesohub sensors set --apply",
          ChangeCode.SENSOR_IS_PRIVATE.of(Wording.title(id)));
    }
    if (!shows && POSITION.contains(id)) {
      throw invalid(
          id
              + " cannot be withheld, because the position of a station goes with its values: keep the network private");
    }
  }

  private String attribute(String name, Disclosure before) {
    return Stream.concat(contents.attributes().stream(), before.attributes().stream())
        .filter(name::equalsIgnoreCase)
        .min(Comparator.comparing(known -> !known.equals(name)))
        .orElseThrow(() -> unknown("free attribute", name));
  }

  private List<String> variables(String item, Disclosure before) {
    var own = new TreeSet<>(contents.variables());
    own.addAll(before.shown());
    if (item.equals(UNKNOWN)) {
      return own.stream().filter(id -> Sensitivity.of(id) == Sensitivity.UNKNOWN).toList();
    }
    // Each rule is tried only if the earlier ones find nothing.
    List<Supplier<List<String>>> rules =
        List.of(
            () -> own.contains(item) ? List.of(item) : List.of(),
            () -> headings.apply(item),
            () -> own.stream().filter(CustomNames.of(item)::equalsIgnoreCase).toList(),
            () -> VariableNames.common(item),
            () -> VariableNames.find(item).map(named -> named.variable().id()).stream().toList());
    return rules.stream()
        .map(Supplier::get)
        .filter(ids -> !ids.isEmpty())
        .findFirst()
        .orElseThrow(() -> unknown("variable or heading", item));
  }

  private ApiException unknown(String kind, String name) {
    return ApiException.of(
        ApiException.Reason.INVALID,
        "network %1$s has no %2$s '%3$s', so nothing was changed: see mesohub access show %1$s"
            .formatted(contents.network(), kind, name),
        ChangeCode.UNKNOWN_DISCLOSED_ITEM.of(contents.network(), Wording.title(name)));
  }
}
