package org.mesohub.http.wire;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Suggestions;

/** The parameters of a URL: {@code name=value} separated by {@code &}; names in any case. */
public final class Params {
  /** Most parameters of a request. */
  private static final int COUNT_MAX = 200;

  /** An item of a list, after its separator and negation. */
  private static final Pattern NETWORK = Pattern.compile("((?:^|,) *+!?+)([^,]++)");

  private static final Pattern NETWORK_OF_STATION =
      Pattern.compile("((?:^|,) *+!?+)([^,/]++)(?=/)");

  /** A comma between groups, as opposed to one in a value. */
  private static final Pattern NEXT_GROUP = Pattern.compile(",(?=[^,=]*+=)");

  private final Map<String, String> values;

  private Params(Map<String, String> values) {
    this.values = values;
  }

  /**
   * The parameters of a query.
   *
   * @param query as the URL has it, null for none
   */
  public static Params parse(@Nullable String query) {
    return parse(query, Set.of());
  }

  /**
   * The parameters of a query, some of which may be given in parts.
   *
   * @param query as the URL has it, null for none
   * @param lists names that may be given several times, for a value each of a list
   */
  public static Params parse(@Nullable String query, Set<String> lists) {
    Map<String, String> values = new LinkedHashMap<>();
    if (query != null && !query.isEmpty()) {
      for (String part : query.split("&", -1)) {
        int equals = part.indexOf('=');
        String name =
            Percent.decode(equals < 0 ? part : part.substring(0, equals)).toLowerCase(Locale.ROOT);
        String value = equals < 0 ? "" : Percent.decode(part.substring(equals + 1));
        if (name.isEmpty() && value.isEmpty()) {
          continue;
        }
        if (lists.contains(name) || name.equals("group")) {
          values.merge(name, value, (before, next) -> before + "," + next);
          continue;
        }
        String before = values.put(name, value);
        if (before != null && !before.equals(value)) {
          throw new InvalidQueryException(
              name + ": given twice with different values; separate several values by commas");
        }
        if (values.size() > COUNT_MAX) {
          throw new InvalidQueryException("URL: more than " + COUNT_MAX + " parameters");
        }
      }
    }
    return new Params(values);
  }

  /** Throws {@link InvalidQueryException} for a name that is none of these, with the nearest. */
  public void allow(Set<String> known) {
    for (String name : values.keySet()) {
      // Whatever can be partial can also be served from a copy.
      if (!known.contains(name.equals("max-copy-age") ? "partial" : name)) {
        throw new InvalidQueryException(
            "%s: no such parameter; the closest matches are %s"
                .formatted(
                    name,
                    String.join(
                        ", ", Suggestions.nearest(name, known.stream().sorted().toList()))));
      }
    }
  }

  /** Returns a copy with other names for the networks that its parameters name. */
  public Params resolving(UnaryOperator<String> networks) {
    return resolving(networks, "network");
  }

  /** The same where another parameter lists the networks. */
  public Params resolving(UnaryOperator<String> networks, String list) {
    var resolved = new LinkedHashMap<>(values);
    for (String name : given(List.of(list, "station", "stid", "radius", "q"))) {
      Matcher found = (name.equals(list) ? NETWORK : NETWORK_OF_STATION).matcher(get(name));
      resolved.put(
          name,
          found.replaceAll(one -> "$1" + Matcher.quoteReplacement(networks.apply(one.group(2)))));
    }
    return new Params(resolved);
  }

  /** Returns a copy with another value of a parameter. */
  public Params with(String name, String value) {
    var changed = new LinkedHashMap<>(values);
    changed.put(name, value);
    return new Params(changed);
  }

  /** Whether a parameter is there with a value. */
  public boolean has(String name) {
    return !get(name).isEmpty();
  }

  /** Names of those of some that are given. */
  public List<String> given(Collection<String> names) {
    return names.stream().filter(this::has).toList();
  }

  /** A value without spaces around it; empty when it is not given. */
  public String get(String name) {
    return values.getOrDefault(name, "").strip();
  }

  /** The parts of a value that are separated by commas. */
  public List<String> list(String name) {
    if (!has(name)) {
      return List.of();
    }
    var parts = new ArrayList<String>();
    for (String part : get(name).split(",", -1)) {
      if (part.isBlank()) {
        throw new InvalidQueryException(name + ": a value between the commas is missing");
      }
      parts.add(part.strip());
    }
    return parts;
  }

  /** The parameter {@code group}, which may be repeated. An empty one is refused, not ignored. */
  public Groups groups() {
    return values.containsKey("group")
        ? Groups.parse(List.of(NEXT_GROUP.split(get("group"))))
        : Groups.NONE;
  }

  /**
   * One of several words, in any case.
   *
   * @param choices the first is the default
   */
  public String choice(String name, String... choices) {
    if (!has(name)) {
      return choices[0];
    }
    for (String choice : choices) {
      if (choice.equalsIgnoreCase(get(name))) {
        return choice;
      }
    }
    throw new InvalidQueryException(
        "%s: '%s' is not one of %s".formatted(name, get(name), String.join(", ", choices)));
  }

  /** Whether a switch is on: 1, on, true, yes or t; off when it is not given. */
  public boolean isOn(String name) {
    String value = choice(name, "0", "off", "false", "no", "f", "1", "on", "true", "yes", "t");
    return Set.of("1", "on", "true", "yes", "t").contains(value);
  }

  /** As {@link #isOn}, and also on when it is given without a value. */
  public boolean isSet(String name) {
    return has(name) ? isOn(name) : values.containsKey(name);
  }

  /** Numbers separated by commas, so many of them. */
  public double[] numbers(String name, String form, int... counts) {
    List<String> parts = list(name);
    if (IntStream.of(counts).noneMatch(count -> count == parts.size())) {
      throw new InvalidQueryException("%s: '%s' is not %s".formatted(name, get(name), form));
    }
    return parts.stream().mapToDouble(part -> number(name, part)).toArray();
  }

  /** The number of a commit; 0, the latest, when it is not given. */
  public long commit(String name) {
    if (!get(name).matches("[0-9]{0,18}")) {
      throw new InvalidQueryException(
          "%s: '%s' is not the number of a commit".formatted(name, get(name)));
    }
    return has(name) ? Long.parseLong(get(name)) : 0;
  }

  /** A finite number in plain or scientific notation. */
  public static double number(String name, String text) {
    try {
      double value = Double.parseDouble(text);
      if (Double.isFinite(value) && !text.endsWith("d") && !text.endsWith("f")) {
        return value;
      }
    } catch (NumberFormatException e) {
      // told below
    }
    throw new InvalidQueryException(
        "%s: '%s' is not a number such as 40.5 or -111".formatted(name, text));
  }

  /** The parameter {@code bbox}, or null; {@code form} describes it in an error. */
  @Internal
  public @Nullable BoundingBox box(String form) {
    double[] sides = has("bbox") ? numbers("bbox", form, 4) : null;
    return sides == null ? null : new BoundingBox(sides[0], sides[1], sides[2], sides[3]);
  }
}
