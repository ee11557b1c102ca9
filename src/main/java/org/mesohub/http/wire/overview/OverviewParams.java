package org.mesohub.http.wire.overview;

import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.statistics.StatisticsParams;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.overview.OverviewRequest;

/** The parameters of {@code /overview}, which are named as the options of the command. */
public final class OverviewParams {
  private static final Set<String> LISTS =
      Set.of("station", "network", "state", "var", "variables");
  private static final Set<String> NAMES =
      Set.of(
          ("station network group bbox state search name var variables units sort offset limit wait"
                  + " scope partial token formulaguard")
              .split(" ", -1));

  private OverviewParams() {}

  /** Throws {@link InvalidQueryException} for an unknown name. */
  public static Params parse(@Nullable String query) {
    Params params = Params.parse(query, LISTS);
    params.allow(NAMES);
    return params;
  }

  public static OverviewRequest request(Params params) {
    return new OverviewRequest(
        StatisticsParams.selection(params),
        OverviewRequest.parseStates(params.list("state")),
        (params.get("search") + " " + params.get("name")).strip(),
        Stream.of("var", "variables").flatMap(name -> params.list(name).stream()).toList(),
        OverviewRequest.parseUnits(params.get("units")),
        params.get("sort"),
        count(params, "offset", 0),
        count(params, "limit", -1),
        1_000 * count(params, "wait", -1),
        params.get("scope").equalsIgnoreCase("all"),
        false,
        Disclosures.WHOLE,
        null);
  }

  private static long count(Params params, String name, long byDefault) {
    String text = params.get(name);
    if (!text.matches("[0-9]{0,9}")) {
      throw new InvalidQueryException(name + ": '" + text + "' is not a whole number from 0");
    }
    return text.isEmpty() ? byDefault : Long.parseLong(text);
  }
}
