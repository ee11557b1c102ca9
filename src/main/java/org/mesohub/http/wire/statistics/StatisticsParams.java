package org.mesohub.http.wire.statistics;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Params;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.WhereParser;
import org.mesohub.weather.statistics.StatisticsOption;
import org.mesohub.weather.statistics.StatisticsOptions;

/**
 * The parameters of {@code /stats} and {@code /indices}, which are named as the options of the
 * command.
 */
public final class StatisticsParams {
  private static final Set<String> LISTS =
      names("station network where", one -> one.isList() && one.type() == String.class);
  private static final Set<String> NAMES =
      names("station network group bbox where qc scope partial token formulaguard", any -> true);

  /** A comma between conditions, as opposed to one in a list of values. */
  private static final Pattern NEXT_CONDITION =
      Pattern.compile("(?i),(?![^(]*\\))(?=[^,]*([<>=!]| in\\b))");

  private StatisticsParams() {}

  private static Set<String> names(String general, Predicate<StatisticsOption> wanted) {
    var names = new HashSet<>(List.of(general.split(" ", -1)));
    StatisticsOption.ALL.stream().filter(wanted).forEach(one -> names.add(one.name()));
    return Set.copyOf(names);
  }

  /** Throws {@link InvalidQueryException} for an unknown name. */
  public static Params parse(@Nullable String query) {
    Params params = Params.parse(query, LISTS);
    params.allow(NAMES);
    return params;
  }

  public static StatisticsOptions options(Params params) {
    var options = new StatisticsOptions();
    options.selection = selection(params);
    options.quality =
        params.has("qc")
            ? Quality.valueOf(params.choice("qc", "remove", "keep").toUpperCase(Locale.ROOT))
            : Quality.byDefault(params.isSet("raw"));
    for (StatisticsOption option : StatisticsOption.ALL) {
      String name = option.name();
      if (option.type() == boolean.class) {
        option.set(options, params.isSet(name));
      } else if (option.isList()) {
        option.set(options, params.list(name).stream().map(text -> value(option, text)).toList());
      } else if (option.type() == long.class) {
        option.set(options, params.commit(name));
      } else if (params.has(name)) {
        String[] choices = option.declared().choices();
        option.set(
            options,
            value(option, choices.length == 0 ? params.get(name) : params.choice(name, choices)));
      }
    }
    return options;
  }

  private static Object value(StatisticsOption option, String text) {
    if (option.type() != int.class) {
      return option.type() == String.class ? text : Params.number(option.name(), text);
    }
    if (!text.matches("-?[0-9]{1,9}")) {
      throw new InvalidQueryException(
          "%s: '%s' is not a whole number such as 5".formatted(option.name(), text));
    }
    return Integer.valueOf(text);
  }

  /** The stations, networks, groups, box and conditions. */
  public static Selection selection(Params params) {
    double[] box = params.has("bbox") ? params.numbers("bbox", "W,S,E,N", 4) : null;
    return new Selection(
        TimeRange.ALL,
        params.list("station").stream().map(StationSelector::parse).toList(),
        Set.copyOf(params.list("network")),
        box == null ? null : new BoundingBox(box[0], box[1], box[2], box[3]),
        params.has("where")
            ? NEXT_CONDITION.splitAsStream(params.get("where")).map(WhereParser::parse).toList()
            : List.of(),
        params.groups());
  }
}
