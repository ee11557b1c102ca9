package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.SiteIndex;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Selection;

/**
 * Which stations a request means: all that is said must hold.
 *
 * @param stations ids
 * @param networks ids or names
 * @param status ACTIVE, INACTIVE or empty for both
 * @param limit most stations, those nearest; 0 for all
 */
public record StationFilter(
    Choice stations,
    Choice states,
    Choice counties,
    Choice countries,
    Groups groups,
    Choice networks,
    String status,
    @Nullable BoundingBox box,
    @Nullable Radius radius,
    int limit) {
  static final double METRES_PER_MILE = 1_609.344;

  /** Ids in one listing: all spellings of 12 letters, or of 256 ids with four. */
  private static final int SPELLINGS_MAX = 4_096;

  /** Selectors of the original that no station list here knows about. */
  private static final List<String> UNKNOWN_REGIONS =
      List.of("nwszone", "nwsfirezone", "cwa", "gacc", "subgacc");

  private static final Set<String> SELECTORS =
      Set.of("stid", "state", "county", "country", "group", "network", "bbox", "radius");

  /**
   * A circle.
   *
   * @param station id of the station in the middle; empty when a point is
   */
  record Radius(String station, double latitude, double longitude, double miles) {}

  /** A station that was found; the distance is NaN unless the request has a radius. */
  public record Found(Site site, double miles) {}

  static StationFilter parse(Params params) {
    for (String region : params.given(UNKNOWN_REGIONS)) {
      throw new InvalidQueryException(
          region
              + ": stations here have no such region; use state, county, country, group, network, bbox or radius");
    }
    return new StationFilter(
        Choice.of(params.list("stid")),
        Choice.of(params.list("state")),
        Choice.of(params.list("county")),
        Choice.of(params.list("country")),
        params.groups(),
        Choice.of(params.list("network")),
        params.has("status")
            ? params.choice("status", "active", "inactive").toUpperCase(Locale.ROOT)
            : "",
        params.box("lonmin,latmin,lonmax,latmax such as -120,40,-119,41"),
        radius(params),
        params.has("limit") ? limit(params) : 0);
  }

  /** Fails unless some stations are named: everything at once is not what anybody wants. */
  static void demandSelector(Params params) {
    Products.refuse(
        SELECTORS.stream().noneMatch(params::has),
        "stations: select stations by stid, state, county, country, group, network, bbox or radius");
  }

  private static @Nullable Radius radius(Params params) {
    if (!params.has("radius")) {
      return null;
    }
    String form =
        "latitude,longitude,miles such as 41.5,-120.25,20, or station,miles such as WBB,10";
    List<String> parts = params.list("radius");
    Radius radius;
    if (parts.size() == 2) {
      radius =
          new Radius(parts.get(0), Double.NaN, Double.NaN, Params.number("radius", parts.get(1)));
    } else {
      double[] n = params.numbers("radius", form, 3);
      if (Math.abs(n[0]) > 90 || Math.abs(n[1]) > 360) {
        throw new InvalidQueryException(
            "radius: '%s' is not %s".formatted(params.get("radius"), form));
      }
      radius = new Radius("", n[0], n[1], n[2]);
    }
    if (radius.miles < 0) {
      throw new InvalidQueryException("radius: " + radius.miles + " miles must not be negative");
    }
    return radius;
  }

  private static int limit(Params params) {
    double limit = Params.number("limit", params.get("limit"));
    if (limit < 1 || limit > 1_000_000 || limit != Math.rint(limit)) {
      throw new InvalidQueryException(
          "limit: '%s' is not a number of stations".formatted(params.get("limit")));
    }
    return (int) limit;
  }

  private boolean testsAttributes() {
    return !(states.isEmpty() && counties.isEmpty() && countries.isEmpty() && groups.isEmpty());
  }

  /** Its groups and wanted counties, for the warnings about those without a station. */
  public Groups wantedGroups() {
    return Groups.parse(
        Stream.concat(groups.texts().stream(), counties.spelled().stream().map("county="::concat))
            .toList());
  }

  /** Whether rows can be selected by it without a list of stations. */
  public boolean isPlain() {
    return !testsAttributes()
        && stations.unwanted().isEmpty()
        && networks.isEmpty()
        && status.isEmpty()
        && box == null
        && radius == null;
  }

  /**
   * The stations meant among all, without any limit; by distance when there is a radius, else as
   * they come.
   *
   * @param told what else must hold of a station
   */
  List<Found> apply(MesonetRequest request, List<Site> all, Predicate<Site> told) {
    List<Found> found =
        matching(request, all, told).collect(Collectors.toCollection(ArrayList::new));
    if (radius != null) {
      found.sort(Comparator.comparingDouble(Found::miles));
    }
    return found;
  }

  /** The same, lazily and in the order of the list. */
  Stream<Found> matching(MesonetRequest request, List<Site> all, Predicate<Site> told) {
    Radius around = centre(request, all);
    boolean needsAllNames = needsAllNames();
    Predicate<Site> named =
        site ->
            needsAllNames || !site.formerIds().isEmpty()
                ? stations.has(StationIds.names(site))
                : stations.hasName(site.key().station());
    Function<Site, @Nullable Found> test =
        site -> {
          if (!matches(site) || !told.test(site)) {
            return null;
          }
          double miles = around == null ? Double.NaN : miles(site, around);
          return around == null || miles <= around.miles ? new Found(site, miles) : null;
        };
    Stream<Site> candidates =
        namesStations() && !needsAllNames
            ? SiteIndex.candidates(all, stations.spelled())
            : near(all, around);
    return candidates
        .filter(named)
        .<@Nullable Found>map(site -> Sitings.select(request, site, test))
        .filter(Objects::nonNull);
  }

  /** At least the sites in the circle and the box. */
  private Stream<Site> near(List<Site> all, @Nullable Radius around) {
    if (around != null) {
      var centre = new SiteIndex.Band(around.latitude, around.latitude);
      return SiteIndex.candidates(all, List.of(), centre.widened(around.miles * METRES_PER_MILE));
    }
    return box == null
        ? all.stream()
        : SiteIndex.candidates(
            all, List.of(), new SiteIndex.Band(box.south(), box.north()).widened(0));
  }

  /** The circle, if any, around a point. Throws if its station is unknown. */
  @Nullable Radius centre(MesonetRequest request, List<Site> all) {
    return radius == null ? null : centred(radius, request, all);
  }

  /** Whether it selects stations by id. */
  public boolean namesStations() {
    return !stations.wanted().isEmpty();
  }

  /** The only networks that can match; empty if that takes a station list, as names do. */
  Set<String> networkIds() {
    Set<String> ids =
        networks.wanted().isEmpty()
            ? stations.wanted().stream()
                .map(id -> StationSelector.parse(id).network())
                .collect(Collectors.toSet())
            : networks.wanted();
    return ids.stream().allMatch(id -> !id.isEmpty() && ApiIds.isNumber(id)) ? ids : Set.of();
  }

  /** The named stations in any network, as written and in upper and lower case. */
  List<StationSelector> spellings() {
    return stations.spelled().stream()
        .map(id -> StationSelector.parse(id).station())
        .flatMap(id -> Stream.of(id, id.toUpperCase(Locale.ROOT), Choice.fold(id)))
        .distinct()
        .map(id -> new StationSelector("", id))
        .toList();
  }

  /**
   * The named stations and networks, spelt as those of a list that they match, or else as they are
   * usually written.
   */
  public Selection asStored(List<Site> sites) {
    var ids = new ArrayList<StationSelector>();
    var unmatched = new HashSet<>(stations.wanted());
    if (namesStations()) {
      (needsAllNames() ? sites.stream() : SiteIndex.candidates(sites, stations.spelled()))
          .flatMap(Site::keys)
          .forEach(key -> {
            for (String name : StationIds.names(key)) {
              if (stations.wanted().contains(Choice.fold(name))) {
                unmatched.remove(Choice.fold(name));
                ids.add(
                    new StationSelector(
                        name.equals(key.station()) ? "" : key.network(), key.station()));
              }
            }
          });
    }
    stations.spelled().stream()
        .filter(name -> unmatched.contains(Choice.fold(name)))
        .map(StationFilter::asUsual)
        .forEach(ids::add);
    return new Selection(
        TimeRange.ALL, ids.stream().distinct().toList(), storedNetworks(sites), null, List.of());
  }

  private Set<String> storedNetworks(List<Site> sites) {
    if (networks.wanted().isEmpty()) {
      return Set.of();
    }
    var ids = new HashSet<String>();
    var unmatched = new HashSet<>(networks.wanted());
    Site before = null;
    for (Site site : sites) {
      String id = site.key().network();
      if (before == null
          || !id.equals(before.key().network())
          || !site.networkName().equals(before.networkName())) {
        List<String> names =
            Stream.of(id, ApiIds.network(id), site.networkName()).map(Choice::fold).toList();
        if (!Collections.disjoint(names, networks.wanted())) {
          ids.add(id);
          names.forEach(unmatched::remove);
        }
      }
      before = site;
    }
    networks.spelled().stream()
        .filter(name -> unmatched.contains(Choice.fold(name)))
        .forEach(ids::add);
    return ids;
  }

  /** Whether the index of ids could miss a station that is named. */
  private boolean needsAllNames() {
    return stations.hasSlash()
        || stations.spelled().stream().anyMatch(id -> StationKey.unicodeForms(id).size() > 1);
  }

  /** See {@link MesonetRequest#needed}. */
  Selection needed(Selection listing, List<Site> sites) {
    if (radius != null && !radius.station.isEmpty()) {
      return listing;
    }
    var ids = new HashSet<String>();
    var unknown = new HashSet<>(networks.wanted());
    var selected = new ArrayList<StationSelector>();
    List<Site> candidates = sites.stream().filter(site -> isOf(networks, site)).toList();
    for (Site site : candidates) {
      String id = site.key().network();
      ids.add(id);
      Stream.of(id, ApiIds.network(id), site.networkName())
          .map(Choice::fold)
          .forEach(unknown::remove);
      for (String name : StationIds.names(site)) {
        if (stations.wanted().contains(Choice.fold(name))) {
          selected.add(
              name.contains("/")
                  ? new StationSelector(id, site.key().station())
                  : new StationSelector("", name));
        }
      }
    }
    return new Selection(
        listing.range(),
        namesOnlyKnown(candidates) ? selected : List.of(),
        networks.wanted().isEmpty() || !unknown.isEmpty() ? listing.networks() : ids,
        null,
        List.of());
  }

  /** See {@link MesonetRequest#named}. */
  Selection named() {
    if (radius != null && !radius.station.isEmpty()) {
      return Selection.ALL; // the centre may be in any network
    }
    List<StationSelector> ids = stations.spelled().stream().map(StationSelector::parse).toList();
    List<String> names =
        networks.wanted().isEmpty()
            ? ids.stream().map(StationSelector::network).toList()
            : networks.spelled();
    if (!names.contains("")) {
      return new Selection(TimeRange.ALL, List.of(), Set.copyOf(names), null, List.of());
    }
    var all = new ArrayList<StationSelector>();
    for (StationSelector id : ids) {
      List<String> prefixes = List.of("");
      for (int letter : id.station().codePoints().toArray()) {
        prefixes = prefixes.stream().flatMap(prefix -> cases(letter).map(prefix::concat)).toList();
        if (all.size() + prefixes.size() > SPELLINGS_MAX) {
          return Selection.ALL;
        }
      }
      prefixes.forEach(spelling -> all.add(new StationSelector("", spelling)));
    }
    return Selection.ALL.withStations(all);
  }

  private static Stream<String> cases(int letter) {
    return IntStream.of(letter, Character.toLowerCase(letter), Character.toUpperCase(letter))
        .distinct()
        .mapToObj(Character::toString);
  }

  /** Whether it names stations by id, and each id has rows among some sites. */
  public boolean namesOnlyKnown(List<Site> sites) {
    Set<String> known =
        sites.stream()
            .filter(site -> site.rows() > 0)
            .flatMap(StationFilter::foldedNames)
            .collect(Collectors.toSet());
    return !stations.wanted().isEmpty() && known.containsAll(stations.wanted());
  }

  private static Stream<String> foldedNames(Site site) {
    return Stream.of(StationIds.names(site)).map(Choice::fold);
  }

  private static boolean isNamed(Site site, String name) {
    return name.contains("/")
        ? foldedNames(site).anyMatch(Choice.fold(name)::equals)
        : site.keys().map(StationKey::station).anyMatch(name::equalsIgnoreCase);
  }

  /** As many of them as are wanted. */
  public List<Found> limited(List<Found> found) {
    return limit == 0 || found.size() <= limit ? found : found.subList(0, limit);
  }

  private boolean matches(Site site) {
    return isOf(networks, site)
        && states.has(StationAttributes.state(site))
        && counties.has(site.attribute("county"))
        && countries.has(site.country())
        && groups.matches(site.attributes())
        && (status.isEmpty() || status.equalsIgnoreCase(site.activity()))
        && (box == null
            || (site.hasPosition()
                && box.contains(
                    Double.parseDouble(site.longitude()), Double.parseDouble(site.latitude()))));
  }

  private static boolean isOf(Choice networks, Site site) {
    String id = site.key().network();
    return networks.isEmpty() || networks.has(id, ApiIds.network(id), site.networkName());
  }

  private static double miles(Site site, Radius around) {
    return site.hasPosition()
        ? site.metresTo(around.latitude, around.longitude) / METRES_PER_MILE
        : Double.POSITIVE_INFINITY;
  }

  private static Radius centred(Radius radius, MesonetRequest request, List<Site> all) {
    if (radius.station.isEmpty()) {
      return radius;
    }
    List<Site> matches = all.stream().filter(site -> isNamed(site, radius.station)).toList();
    List<Site> own =
        matches.stream().filter(site -> !QualifiedName.isQualified(site.key().network())).toList();
    List<Site> named = own.stream().anyMatch(site -> site.rows() > 0) ? own : matches;
    Products.refuse(
        named.stream().map(site -> QualifiedName.owner(site.key().network())).distinct().count()
            > 1,
        "radius: several clusters have station '%s'; name one of %s"
            .formatted(radius.station, named.stream().map(Site::key).toList()));
    return named.stream()
        .<@Nullable Found>map(site ->
            Sitings.select(request, site, then -> then.hasPosition() ? new Found(then, 0) : null))
        .filter(Objects::nonNull)
        .map(Found::site)
        .findFirst()
        .map(site ->
            new Radius(
                "",
                Double.parseDouble(site.latitude()),
                Double.parseDouble(site.longitude()),
                radius.miles))
        .orElseThrow(() ->
            new InvalidQueryException(
                "radius: no station '%s' with a position is known; give latitude,longitude,miles"
                    .formatted(radius.station)));
  }

  /**
   * Ids asked for that none of the stations found has, as they are usually written; no more than
   * the limit leaves.
   */
  public List<StationSelector> missing(List<Found> found) {
    if (stations.wanted().isEmpty()) {
      return List.of();
    }
    Set<String> known =
        found.stream().flatMap(one -> foldedNames(one.site())).collect(Collectors.toSet());
    return stations.spelled().stream()
        .filter(id -> !known.contains(Choice.fold(id)))
        .sorted()
        .map(StationFilter::asUsual)
        .distinct()
        .limit(limit == 0 ? Long.MAX_VALUE : Math.max(0, limit - found.size()))
        .toList();
  }

  private static StationSelector asUsual(String id) {
    StationSelector written = StationSelector.parse(id.strip());
    return new StationSelector(written.network(), written.station().toUpperCase(Locale.ROOT));
  }

  /** Whether it selects every station of its networks, or of all. */
  boolean selectsNetworks() {
    return stations.isEmpty()
        && !testsAttributes()
        && status.isEmpty()
        && box == null
        && radius == null;
  }
}
