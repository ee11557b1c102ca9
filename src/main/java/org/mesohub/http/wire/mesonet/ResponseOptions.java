package org.mesohub.http.wire.mesonet;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.FormulaGuardParam;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * Parameters that shape a response.
 *
 * @param fields station attributes to write, in upper case; empty for all
 * @param complete whether the extended attributes are written too
 * @param emptyVariables whether variables without values are written as nulls
 * @param highFrequency whether the five-minute reports of airports are included
 * @param order of stations; null when none is requested
 * @param minMax null when no daily extremes are requested
 * @param raw whether flags and adjustments are ignored
 */
record ResponseOptions(
    Set<String> fields,
    boolean complete,
    boolean emptyVariables,
    boolean highFrequency,
    @Nullable Comparator<Found> order,
    FormulaGuard formulaGuard,
    Product product,
    @Nullable MinMax minMax,
    boolean raw) {

  static ResponseOptions parse(Params params, Output output, Product product, long nowMicros) {
    return new ResponseOptions(
        fields(params, output),
        params.isOn("complete"),
        params.isOn("showemptyvars"),
        !params.has("hfmetars") || params.isOn("hfmetars"),
        StationOrder.parse(params),
        FormulaGuardParam.parse(params.get("formulaguard")),
        product,
        MinMax.parse(params, output, nowMicros),
        params.isSet("raw"));
  }

  private static Set<String> fields(Params params, Output output) {
    if (output == Output.CSV && params.has("fields")) {
      throw new InvalidQueryException("fields: csv has a fixed heading; use output=json");
    }
    var fields = new HashSet<String>();
    for (String field : params.list("fields")) {
      String name = field.toUpperCase(Locale.ROOT);
      if (!StationAttributes.STANDARD.contains(name)) {
        throw new InvalidQueryException(
            "fields: '%s' is not one of %s"
                .formatted(field, Choice.fold(String.join(", ", StationAttributes.STANDARD))));
      }
      fields.add(name);
    }
    return fields;
  }
}
