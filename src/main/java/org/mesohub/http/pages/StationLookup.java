package org.mesohub.http.pages;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.pages.FieldVariables;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.SearchFold;
import org.mesohub.observation.station.SearchWords;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.StationZones;
import org.mesohub.weather.statistics.index.BasePeriod;

/**
 * Finds stations, with or without a position, by key, id, former id, other identifier, name or
 * group: {@code /pages/stations?q=}.
 */
final class StationLookup {
  private static final int RESULTS_MAX = 20;

  /** Best first. */
  private enum Match {
    KEY,
    ID,
    PREFIX,
    NAME,
    WORDS,
    NONE
  }

  private record Hit(Match match, Site site) {}

  private final String network;
  private final long nowMicros;
  private final String text;
  private final String folded;
  private final SearchWords words;

  /** Of a text such as {@code county=Story}. */
  private final Groups groups;

  StationLookup(Params params, long nowMicros) {
    this.nowMicros = nowMicros;
    params.allow(Set.of("q", "network", "scope", "partial", "token"));
    network = params.get("network");
    text = params.get("q");
    folded = SearchFold.of(text.strip());
    words = new SearchWords(text);
    groups = text.matches("(?s)[^=]+=.+") ? Groups.parse(List.of(text)) : Groups.NONE;
  }

  /** The best matches; ties go to the station that reported last. */
  JsonObject json(List<Site> sites) {
    if (!network.isEmpty()) {
      return whole(sites.stream().filter(site -> site.key().network().equals(network)).toList());
    }
    List<JsonObject> found =
        sites.stream()
            .map(site -> new Hit(match(site), site))
            .filter(hit -> hit.match() != Match.NONE)
            .sorted(
                Comparator.comparing(Hit::match).thenComparingLong(hit -> -hit.site().lastMicros()))
            .limit(RESULTS_MAX)
            .map(hit -> describe(hit.site(), nowMicros))
            .toList();
    return new JsonObject().put("stations", new JsonArray(found));
  }

  /** The dataset and the variables of a whole network. */
  private static JsonObject whole(List<Site> sites) {
    var variables = sites.stream().flatMap(site -> site.variables().stream()).distinct().toList();
    var dataset =
        sites.stream().filter(one -> one.rows() > 0).findAny().map(StationLookup::dataset);
    return JsonObject.of("variables", variables, "dataset", dataset.orElse(Dataset.ALL));
  }

  private Match match(Site site) {
    String key = key(site);
    if (key.equals(text)) {
      return Match.KEY;
    }
    String id = SearchFold.of(site.key().station());
    boolean isKey = folded.contains("/");
    if (id.equals(folded) || (isKey && SearchFold.of(key).equals(folded)) || hasOtherId(site)) {
      return Match.ID;
    }
    if (id.startsWith(folded) || (isKey && SearchFold.of(key).startsWith(folded))) {
      return Match.PREFIX;
    }
    if (SearchFold.of(site.name()).contains(folded)) {
      return Match.NAME;
    }
    boolean isInGroup = !groups.isEmpty() && groups.matches(site.attributes());
    return isInGroup || words.matches(key, site, site.timeline().history())
        ? Match.WORDS
        : Match.NONE;
  }

  private boolean hasOtherId(Site site) {
    return !site.timeline().equals(StationTimeline.NONE)
        && Stream.concat(
                site.keys().map(StationKey::toString), site.timeline().history().otherIds())
            .map(SearchFold::of)
            .anyMatch(folded::equals);
  }

  private static JsonObject describe(Site site, long nowMicros) {
    boolean reported = site.rows() > 0;
    JsonObject json =
        new JsonObject()
            .put("key", key(site))
            .put("network", site.key().network())
            .put("id", site.key().station())
            .put("name", site.name())
            .put("networkName", site.networkName())
            .put("dataset", dataset(site))
            .put("latitude", number(site.latitude()))
            .put("longitude", number(site.longitude()))
            .put("elevation", number(site.elevation()))
            .put("zone", site.timeZone())
            .mergeIn(days(site.key(), site))
            .put("first", reported ? Math.floorDiv(site.firstMicros(), 1_000_000) : null)
            .put("last", reported ? Math.floorDiv(site.lastMicros() + 999_999, 1_000_000) : null)
            .put("variables", new JsonArray(site.variables()))
            .put("derived", new JsonArray(FieldVariables.derivable(site)));
    if (reported) {
      BasePeriod.ofRecord(new TimeRange(site.firstMicros(), site.lastMicros() + 1), nowMicros)
          .ifPresent(years -> json.put("basePeriod", years.toString()));
    }
    if (!site.formerIds().isEmpty()) {
      json.put("formerIds", new JsonArray(site.formerIds()));
    }
    List<Period> sitings = site.timeline().sitings();
    if (sitings.size() > 1) {
      json.put(
          "sitings",
          new JsonArray(
              sitings.stream()
                  .map(siting -> describe(siting).mergeIn(days(site.key(), siting)))
                  .toList()));
    }
    return json;
  }

  /** The zone of a station's days. */
  private static JsonObject days(StationKey key, Located site) {
    return JsonObject.of(
        "dayZone",
        StationZones.of(StationZones.OWN, key, site).getId(),
        "solar",
        StationZones.isSolar(site));
  }

  private static JsonObject describe(Period siting) {
    return new JsonObject()
        .put("from", Math.floorDiv(siting.range().fromMicros(), 1_000_000))
        .put("to", Math.floorDiv(siting.range().toMicros(), 1_000_000))
        .put("latitude", number(siting.latitude()))
        .put("longitude", number(siting.longitude()))
        .put("elevation", number(siting.elevation()))
        .put("zone", siting.timeZone());
  }

  /** The smallest ERDDAP dataset that contains a station. */
  private static String dataset(Site site) {
    return Dataset.of(List.of(site)).stream()
        .map(Dataset::id)
        .filter(id -> !id.equals(Dataset.ALL))
        .findFirst()
        .orElse(Dataset.ALL);
  }

  private static String key(Site site) {
    return site.key().network() + "/" + site.key().station();
  }

  private static @Nullable Double number(String text) {
    return text.isEmpty() ? null : Double.valueOf(text);
  }
}
