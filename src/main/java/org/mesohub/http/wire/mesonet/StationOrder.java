package org.mesohub.http.wire.mesonet;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.storage.scan.InvalidQueryException;

/** Parses {@code sort=state,-elevation}. Stations that lack an attribute come last. */
final class StationOrder {
  private StationOrder() {}

  /** Null when no order is requested. */
  static @Nullable Comparator<Found> parse(Params params) {
    List<String> keys = params.list("sort").stream().map(Choice::fold).distinct().toList();
    if (!params.has("radius") && (keys.contains("distance") || keys.contains("-distance"))) {
      throw new InvalidQueryException("sort: distance needs a centre; add radius");
    }
    return keys.stream().map(StationOrder::by).reduce(Comparator::thenComparing).orElse(null);
  }

  private static Comparator<Found> by(String key) {
    boolean descending = key.startsWith("-");
    return switch (descending ? key.substring(1) : key) {
      case "stid" -> text(site -> site.key().station(), descending);
      case "name" -> text(StationAttributes::name, descending);
      case "state" -> text(Site::state, descending);
      case "country" -> text(Site::country, descending);
      case "mnet_id" -> number(site -> ApiIds.network(site.key().network()), descending);
      case "elevation" -> number(Site::elevation, descending);
      case "latitude" -> number(Site::latitude, descending);
      case "longitude" -> number(Site::longitude, descending);
      case "distance" -> Comparator.comparingDouble(one -> descending ? -one.miles() : one.miles());
      default ->
          throw new InvalidQueryException(
              "sort: '"
                  + key
                  + "' is not one of stid, name, state, country, mnet_id, elevation, latitude,"
                  + " longitude, distance; a leading - reverses the order");
    };
  }

  private static Comparator<Found> text(Function<Site, String> attribute, boolean descending) {
    return by(attribute, String.CASE_INSENSITIVE_ORDER, descending);
  }

  private static Comparator<Found> number(Function<Site, String> attribute, boolean descending) {
    return by(
        attribute,
        Comparator.comparingDouble(text -> text.isEmpty() ? 0 : Double.parseDouble(text)),
        descending);
  }

  private static Comparator<Found> by(
      Function<Site, String> attribute, Comparator<String> order, boolean descending) {
    return Comparator.comparing(
        one -> attribute.apply(one.site()),
        Comparator.comparing(String::isEmpty).thenComparing(descending ? order.reversed() : order));
  }
}
