package org.mesohub.http.wire.edr;

import static org.mesohub.http.wire.edr.EdrRequest.COVERAGE_JSON;
import static org.mesohub.http.wire.edr.EdrRequest.CRS;
import static org.mesohub.http.wire.edr.EdrRequest.GEOJSON;
import static org.mesohub.http.wire.edr.EdrRequest.JSON;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;
import org.mesohub.format.JsonText.Members;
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
    List<Members> links =
        List.of(
            link("self", JSON, base, "This document"),
            link("service-desc", OPENAPI + "3.1", base + "/api-3.1.json", "OpenAPI 3.1"),
            link("service-desc", OPENAPI + "3.0", base + "/api", "OpenAPI 3.0"),
            link("service-doc", "text/html", base + "/api.html", "Documentation"),
            link("conformance", JSON, base + "/conformance", "Conformance classes"),
            link("data", JSON, base + "/collections", "Collections"));
    return JsonText.object(json -> {
      json.writeStringField("title", "Mesohub");
      json.writeStringField("description", "Surface weather observations, as OGC API EDR 1.1");
      json.writeObjectField("links", links);
    });
  }

  private static Members link(String rel, String type, String href, String title) {
    return json -> {
      json.writeStringField("href", href);
      json.writeStringField("rel", rel);
      json.writeStringField("type", type);
      JsonText.optional(json, "title", title);
    };
  }

  public static String conformance() {
    Stream<String> classes =
        Stream.concat(
            Stream.of("common-1/1.0/conf/core", "common-2/1.0/conf/collections"),
            Stream.of("core", "collections", "queries", "json", "covjson")
                .map("edr-1/1.1/conf/"::concat));
    return JsonText.of(Map.of("conformsTo", classes.map(SPEC::concat).toList()));
  }

  public Iterator<ResponsePart> collections(List<EdrCollection> all) {
    Members self = link("self", JSON, base + "/collections", "Collections");
    return ResponsePart.array(
        json -> {
          json.writeObjectField("links", List.of(self));
          JsonText.gap(json, "collections");
        },
        all.stream().map(this::collection));
  }

  private String url(EdrCollection collection) {
    return base + "/collections/" + EdrCollection.id(collection.dataset());
  }

  public String collection(EdrCollection collection) {
    Dataset dataset = collection.dataset();
    NetworkDescription about = about(collection);
    String url = url(collection);
    var links = new ArrayList<>(List.of(link("self", JSON, url, "This collection")));
    QUERIES.forEach(type -> links.add(queryLink(url, type)));
    if (!Licences.url(about.licence()).isEmpty()) {
      String title = about.licence() + ", unless a response names another licence";
      links.add(link("license", "text/html", Licences.url(about.licence()), title));
    }
    if (!about.doi().isEmpty()) {
      links.add(link("cite-as", "text/html", about.doiUrl(), about.citation()));
    }
    List<Parameter> parameters = collection.parameters();
    String title =
        about.title().isEmpty()
            ? "Observations of "
                + (dataset.network().isEmpty() ? "all networks" : "network " + dataset.network())
            : about.title();
    String subject = about.title().isEmpty() ? dataset.title() : about.title();
    return JsonText.object(json -> {
      json.writeStringField("id", EdrCollection.id(dataset));
      json.writeStringField(
          "title",
          title.length() <= TITLE_LENGTH_MAX
              ? title
              : title.substring(0, TITLE_LENGTH_MAX - 1) + "…");
      JsonText.optional(json, "description", (dataset.warning() + " " + subject).strip());
      if (!about.institution().isEmpty()) {
        json.writeObjectFieldStart("provider");
        json.writeStringField("name", about.institution());
        JsonText.optional(json, "url", about.contactUrl());
        json.writeEndObject();
      }
      JsonText.optional(json, "mesohub:contact", about.contact());
      JsonText.optional(json, "mesohub:licence", about.licence());
      JsonText.optional(json, "mesohub:citation", about.citation());
      json.writeObjectField("links", links);
      writeExtent(json, collection, parameters);
      json.writeObjectFieldStart("data_queries");
      for (String type : QUERIES) {
        json.writeObjectField(type, Map.of("link", query(url, type)));
      }
      json.writeEndObject();
      json.writeObjectField("crs", List.of(CRS));
      json.writeObjectField("output_formats", FORMATS);
      json.writeObjectField("distanceunits", EdrRequest.DISTANCE_UNITS);
      json.writeObjectFieldStart("parameter_names");
      for (Parameter one : parameters) {
        json.writeObjectField(one.name(), one.inCollection());
      }
      json.writeEndObject();
    });
  }

  private static Members queryLink(String url, String type) {
    return link("data", type.equals("locations") ? GEOJSON : COVERAGE_JSON, url + "/" + type, type);
  }

  private static Members query(String url, String type) {
    return json -> {
      queryLink(url, type).writeTo(json);
      json.writeObjectFieldStart("variables");
      json.writeStringField("query_type", type);
      json.writeObjectField("output_formats", FORMATS);
      json.writeStringField("default_output_format", FORMATS.get(0));
      if (type.equals("radius")) {
        json.writeObjectField("within_units", EdrRequest.DISTANCE_UNITS);
      }
      json.writeEndObject();
    };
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

  /**
   * The filters {@code standard_name} and {@code level} are not announced as custom dimensions:
   * QGIS's plugin would send the first value of one with every query.
   */
  private static void writeExtent(
      JsonGenerator json, EdrCollection collection, List<Parameter> parameters) throws IOException {
    Dataset dataset = collection.dataset();
    json.writeObjectFieldStart("extent");
    List<Point> points = collection.locations().flatMap(one -> one.during(TimeRange.ALL)).toList();
    if (!points.isEmpty()) {
      var x = points.stream().mapToDouble(Point::longitude).summaryStatistics();
      var y = points.stream().mapToDouble(Point::latitude).summaryStatistics();
      List<Double> box = List.of(x.getMin(), y.getMin(), x.getMax(), y.getMax());
      json.writeObjectFieldStart("spatial");
      json.writeObjectField("bbox", List.of(box));
      json.writeStringField("crs", CRS);
      json.writeEndObject();
    }
    if (!parameters.isEmpty()) {
      List<String> span =
          Stream.of(dataset.firstMicros(), dataset.lastMicros()).map(Timestamps::format).toList();
      json.writeObjectFieldStart("temporal");
      json.writeObjectField("interval", List.of(span));
      json.writeObjectField("values", List.of(String.join("/", span)));
      json.writeStringField("trs", "Gregorian");
      json.writeEndObject();
    }
    json.writeEndObject();
  }

  /** The stations whose record overlaps the request's range, each at its last matching position. */
  public Iterator<ResponsePart> locations(EdrCollection collection, EdrRequest request) {
    String url = url(collection) + "/locations";
    List<Parameter> all = collection.parameters();
    List<Parameter> wanted = request.select(all);
    Supplier<Stream<String>> features =
        () ->
            collection
                .locations()
                .filter(one -> wanted.stream().anyMatch(parameter -> has(one.site(), parameter)))
                .flatMap(one -> Stream.ofNullable(feature(one, request, all, url)));
    return ResponsePart.array(
        json -> {
          json.writeStringField("type", "FeatureCollection");
          json.writeObjectField("links", List.of(link("self", GEOJSON, url, "Locations")));
          if (request.limit < Integer.MAX_VALUE) {
            json.writeNumberField("numberMatched", features.get().count());
          }
          JsonText.gap(json, "features");
        },
        features.get().limit(request.limit));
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
    return JsonText.object(json -> {
      json.writeStringField("type", "Feature");
      json.writeStringField("id", location.id());
      json.writeObjectFieldStart("properties");
      json.writeStringField("name", location.name());
      json.writeStringField("label", location.name());
      JsonText.optional(json, "network", site.key().network());
      json.writeStringField("station", site.key().station());
      json.writeStringField(
          "datetime",
          Timestamps.format(site.firstMicros()) + "/" + Timestamps.format(site.lastMicros()));
      json.writeObjectField(
          "parameter-name",
          all.stream().filter(one -> has(site, one)).map(Parameter::name).toList());
      json.writeStringField("edrqueryendpoint", url + "/" + id);
      json.writeEndObject();
      json.writeObjectField("geometry", Point.geometry(position));
    });
  }
}
