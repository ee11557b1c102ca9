package org.mesohub.web.statistics;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.BoundingBox;
import org.mesohub.query.Quality;
import org.mesohub.query.Selection;
import org.mesohub.query.WhereParser;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.web.Params;

/**
 * The parameters of {@code /stats} and {@code /indices}, which are named as the options of the
 * command.
 */
public final class StatisticsParams {
  private static final Set<String> LISTS =
      Set.of("station", "network", "var", "stat", "where", "index");
  private static final Set<String> NAMES =
      Set.of(
          ("station network bbox where from to var stat every zone day-starts from-start units qc"
                  + " derive min-coverage cadence empty normals base cap sectors speeds"
                  + " by index base-period departure accumulate max-missing wind-height"
                  + " raw as-of scope partial token formulaguard")
              .split(" ", -1));

  /** A comma between conditions, as opposed to one in a list of values. */
  private static final Pattern NEXT_CONDITION =
      Pattern.compile("(?i),(?![^(]*\\))(?=[^,]*([<>=!]| in\\b))");

  private StatisticsParams() {}

  /** Throws {@link InvalidQueryException} for an unknown name. */
  public static Params parse(@Nullable String query) {
    Params params = Params.parse(query, LISTS);
    params.allow(NAMES);
    return params;
  }

  public static StatisticsOptions options(Params params) {
    var options = new StatisticsOptions();
    options.selection = selection(params);
    options.asOfCommit = params.commit("as-of");
    options.from = params.get("from");
    options.to = params.get("to");
    options.variables = params.list("var");
    options.statistics = params.list("stat");
    options.every = params.get("every");
    options.zone = params.get("zone");
    options.dayStarts = params.get("day-starts");
    options.fromStart = params.isSet("from-start");
    options.units = params.get("units");
    options.quality =
        params.choice("qc", "remove", "keep").equals("keep") ? Quality.KEEP : Quality.REMOVE;
    options.raw = params.isSet("raw");
    options.derive = params.isSet("derive");
    options.minCoverage = params.get("min-coverage");
    options.cadence = params.get("cadence");
    options.empty = params.isSet("empty");
    options.normals = params.isSet("normals");
    options.base = params.get("base");
    options.cap = params.get("cap");
    options.sectors = Integer.parseInt(params.choice("sectors", "16", "4", "8", "12", "36"));
    options.speeds =
        params.list("speeds").stream().map(text -> Params.number("speeds", text)).toList();
    options.by = params.get("by");
    options.indices = params.list("index");
    options.basePeriod = params.get("base-period");
    options.departure = params.isSet("departure");
    options.accumulate = params.isSet("accumulate");
    options.maxMissing = params.get("max-missing");
    options.windHeight =
        params.has("wind-height") ? Params.number("wind-height", params.get("wind-height")) : 0;
    return options;
  }

  /** The stations, networks, box and conditions. */
  @Internal(shared = true)
  public static Selection selection(Params params) {
    double[] box = params.has("bbox") ? params.numbers("bbox", "W,S,E,N", 4) : null;
    return new Selection(
        TimeRange.ALL,
        params.list("station").stream().map(StationSelector::parse).toList(),
        Set.copyOf(params.list("network")),
        box == null ? null : new BoundingBox(box[0], box[1], box[2], box[3]),
        params.has("where")
            ? NEXT_CONDITION.splitAsStream(params.get("where")).map(WhereParser::parse).toList()
            : List.of());
  }
}
