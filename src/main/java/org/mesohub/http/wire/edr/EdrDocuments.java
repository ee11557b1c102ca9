package org.mesohub.http.wire.edr;

import static org.mesohub.http.wire.edr.EdrRequest.COVERAGE_JSON;
import static org.mesohub.http.wire.edr.EdrRequest.CRS;
import static org.mesohub.http.wire.edr.EdrRequest.GEOJSON;
import static org.mesohub.http.wire.edr.EdrRequest.JSON;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.station.Licences;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.storage.scan.BoundingBox;

/**
 * The resources that describe the service, its collections and their locations. Its text is all
 * that they depend on beside the collections.
 *
 * @param base the URL of the landing page, without a slash at its end
 * @param networks the descriptions that the caller may see
 */
public record EdrDocuments(String base, Map<String, NetworkDescription> networks) {
  /** To be followed by the version. */
  public static final String OPENAPI = "application/vnd.oai.openapi+json;version=";

  private static final String SPEC = "http://www.opengis.net/spec/ogcapi-";
  private static final List<String> FORMATS = List.of("CoverageJSON", "GeoJSON");
  private static final List<String> QUERIES = List.of("locations", "position", "radius", "area");
  private static final int TITLE_LENGTH_MAX = 50;

  /** The profile demands OpenAPI 3.1, while OWSLib finds only 3.0. */
  public String landingPage() {
    List<Json> links =
        List.of(
            Json.link("self", JSON, base, "This document"),
            Json.link("service-desc", OPENAPI + "3.1", base + "/api-3.1.json", "OpenAPI 3.1"),
            Json.link("service-desc", OPENAPI + "3.0", base + "/api", "OpenAPI 3.0"),
            Json.link("service-doc", "text/html", base + "/api.html", "Documentation"),
            Json.link("conformance", JSON, base + "/conformance", "Conformance classes"),
            Json.link("data", JSON, base + "/collections", "Collections"));
    return Json.of("title", "Mesohub")
        .and("description", "Surface weather observations, as OGC API EDR 1.1")
        .and("links", links)
        .toString();
  }

  public static String conformance() {
    Stream<String> classes =
        Stream.concat(
            Stream.of("common-1/1.0/conf/core", "common-2/1.0/conf/collections"),
            Stream.of("core", "collections", "queries", "json", "covjson")
                .map("edr-1/1.1/conf/"::concat));
    return Json.of("conformsTo", classes.map(SPEC::concat).toList()).toString();
  }

  public Iterator<ResponsePart> collections(List<EdrCollection> all) {
    Json self = Json.link("self", JSON, base + "/collections", "Collections");
    return ResponsePart.array(
        Json.of("links", List.of(self)).opening("collections"), all.stream().map(this::collection));
  }

  private String url(EdrCollection collection) {
    return base + "/collections/" + EdrCollection.id(collection.dataset());
  }

  public String collection(EdrCollection collection) {
    Dataset dataset = collection.dataset();
    NetworkDescription about = about(collection);
    String url = url(collection);
    var links = new ArrayList<>(List.of(Json.link("self", JSON, url, "This collection")));
    var queries = new Json();
    for (String type : QUERIES) {
      String mediaType = type.equals("locations") ? GEOJSON : COVERAGE_JSON;
      Json variables =
          Json.of("query_type", type)
              .and("output_formats", FORMATS)
              .and("default_output_format", FORMATS.get(0))
              .and("within_units", type.equals("radius") ? EdrRequest.DISTANCE_UNITS : null);
      links.add(Json.link("data", mediaType, url + "/" + type, type));
      Json link = Json.link("data", mediaType, url + "/" + type, type).and("variables", variables);
      queries.and(type, Json.of("link", link));
    }
    if (!Licences.url(about.licence()).isEmpty()) {
      String title = about.licence() + ", unless a response names another licence";
      links.add(Json.link("license", "text/html", Licences.url(about.licence()), title));
    }
    if (!about.doi().isEmpty()) {
      links.add(Json.link("cite-as", "text/html", about.doiUrl(), about.citation()));
    }
    List<Parameter> parameters = collection.parameters();
    var named = new Json();
    parameters.forEach(one -> named.and(one.name(), one.inCollection()));
    String title =
        about.title().isEmpty()
            ? "Observations of "
                + (dataset.network().isEmpty() ? "all networks" : "network " + dataset.network())
            : about.title();
    return Json.of("id", EdrCollection.id(dataset))
        .and(
            "title",
            title.length() <= TITLE_LENGTH_MAX
                ? title
                : title.substring(0, TITLE_LENGTH_MAX - 1) + "…")
        .and(
            "description",
            (dataset.warning() + " " + (about.title().isEmpty() ? dataset.title() : about.title()))
                .strip())
        .and(
            "provider",
            about.institution().isEmpty()
                ? null
                : Json.of("name", about.institution()).and("url", about.contactUrl()))
        .and("mesohub:contact", about.contact())
        .and("mesohub:licence", about.licence())
        .and("mesohub:citation", about.citation())
        .and("links", links)
        .and("extent", extent(collection, parameters))
        .and("data_queries", queries)
        .and("crs", List.of(CRS))
        .and("output_formats", FORMATS)
        .and("distanceunits", EdrRequest.DISTANCE_UNITS)
        .and("parameter_names", named)
        .toString();
  }

  /** Several networks have in common at most their licence. */
  private NetworkDescription about(EdrCollection collection) {
    Function<String, NetworkDescription> described =
        network -> networks.getOrDefault(network, NetworkDescription.NONE);
    if (!collection.dataset().network().isEmpty()) {
      return described.apply(collection.dataset().network());
    }
    List<String> licences =
        collection.sites().stream()
            .map(site -> described.apply(site.key().network()).licence())
            .distinct()
            .toList();
    return NetworkDescription.NONE.withLicence(licences.size() == 1 ? licences.get(0) : "");
  }

  private static Json extent(EdrCollection collection, List<Parameter> parameters) {
    Dataset dataset = collection.dataset();
    var extent = new Json();
    List<Point> points = collection.locations().flatMap(one -> one.during(TimeRange.ALL)).toList();
    if (!points.isEmpty()) {
      var x = points.stream().mapToDouble(Point::longitude).summaryStatistics();
      var y = points.stream().mapToDouble(Point::latitude).summaryStatistics();
      List<Double> box = List.of(x.getMin(), y.getMin(), x.getMax(), y.getMax());
      extent.and("spatial", Json.of("bbox", List.of(box)).and("crs", CRS));
    }
    if (!parameters.isEmpty()) {
      List<String> span =
          Stream.of(dataset.firstMicros(), dataset.lastMicros()).map(Timestamps::format).toList();
      extent.and(
          "temporal",
          Json.of("interval", List.of(span))
              .and("values", List.of(String.join("/", span)))
              .and("trs", "Gregorian"));
    }
    String height = "Height of measurement above ground level in meters";
    return extent.and(
        "custom",
        Stream.concat(
                dimension(
                    "standard_name", Parameter.STANDARD_NAMES, parameters, Parameter::standardName),
                dimension("level", height, parameters, Parameter::level))
            .toList());
  }

  /** Nothing if no parameter has a value in it. */
  private static <T extends Comparable<T>> Stream<Json> dimension(
      String id,
      String reference,
      List<Parameter> parameters,
      Function<Parameter, @Nullable T> of) {
    var values = new TreeSet<T>();
    parameters.stream().map(of).filter(Objects::nonNull).forEach(values::add);
    return values.isEmpty()
        ? Stream.empty()
        : Stream.of(
            Json.of("id", id)
                .and("interval", List.of(List.of(values.first(), values.last())))
                .and("values", values)
                .and("reference", reference));
  }

  /** The stations whose record overlaps the request's range, each at its last matching position. */
  public Iterator<ResponsePart> locations(EdrCollection collection, EdrRequest request) {
    String url = url(collection) + "/locations";
    List<Parameter> all = collection.parameters();
    List<Parameter> wanted = request.select(all);
    Json head =
        Json.of("type", "FeatureCollection")
            .and("links", List.of(Json.link("self", GEOJSON, url, "Locations")));
    Supplier<Stream<String>> features =
        () ->
            collection
                .locations()
                .filter(one -> wanted.stream().anyMatch(parameter -> has(one.site(), parameter)))
                .flatMap(one -> Stream.ofNullable(feature(one, request, all, url)));
    if (request.limit < Integer.MAX_VALUE) {
      head = head.and("numberMatched", features.get().count());
    }
    return ResponsePart.array(head.opening("features"), features.get().limit(request.limit));
  }

  /** Station lists know variables, but not their levels, sensors and intervals. */
  private static boolean has(Site site, Parameter parameter) {
    return site.variables().contains(parameter.observed());
  }

  private static @Nullable String feature(
      Location location, EdrRequest request, List<Parameter> all, String url) {
    Site site = location.site();
    var rows = new TimeRange(site.firstMicros(), site.lastMicros() + 1);
    List<TimeRange> times =
        request.times.stream().map(rows::intersect).filter(one -> !one.isEmpty()).toList();
    double elevation =
        site.elevation().isEmpty() ? Double.NaN : Double.parseDouble(site.elevation());
    BoundingBox box = request.box;
    Point position =
        times.stream()
            .flatMap(location::during)
            .filter(at -> box == null || box.contains(at.longitude(), at.latitude()))
            .reduce((earlier, later) -> later)
            .orElse(null);
    if (times.isEmpty()
        || !request.elevations.test(elevation)
        || (box != null && position == null)) {
      return null;
    }
    String id = URLEncoder.encode(location.id(), StandardCharsets.UTF_8).replace("+", "%20");
    Json properties =
        Json.of("name", location.name())
            .and("label", location.name())
            .and("network", site.key().network())
            .and("station", site.key().station())
            .and(
                "datetime",
                Timestamps.format(site.firstMicros()) + "/" + Timestamps.format(site.lastMicros()))
            .and(
                "parameter-name",
                all.stream().filter(one -> has(site, one)).map(Parameter::name).toList())
            .and("edrqueryendpoint", url + "/" + id);
    Json feature =
        Json.of("type", "Feature").and("id", location.id()).and("properties", properties);
    return feature.opening("geometry") + Point.geometry(position) + "}";
  }
}
