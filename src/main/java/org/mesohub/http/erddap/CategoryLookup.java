package org.mesohub.http.erddap;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import org.mesohub.http.wire.erddap.Categories;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.observation.Column;

/**
 * Looks up the values of ERDDAP category attributes, some of which come from a dataset's columns,
 * and the datasets that have them.
 */
record CategoryLookup(Function<Dataset, Future<List<Column>>> columns) {
  private Future<Collection<String>> of(Dataset dataset, String attribute) {
    return Categories.isOfColumns(attribute)
        ? columns
            .apply(dataset)
            .map(stored -> Categories.of(attribute, dataset, dataset.columns(stored)))
        : Future.succeededFuture(Categories.of(attribute, dataset, List.of()));
  }

  /**
   * The values of an attribute, sorted.
   *
   * @param datasets the first has the columns of all
   */
  Future<Collection<String>> values(List<Dataset> datasets, String attribute) {
    if (Categories.isOfColumns(attribute)) {
      return of(datasets.get(0), attribute);
    }
    var values = new TreeSet<String>();
    datasets.forEach(dataset -> values.addAll(Categories.of(attribute, dataset, List.of())));
    return Future.succeededFuture(values);
  }

  /**
   * The datasets that have all the given values, tested one at a time.
   *
   * @param wanted attribute → value
   */
  Future<List<Dataset>> having(List<Dataset> datasets, Map<String, String> wanted) {
    Future<List<Dataset>> found = Future.succeededFuture(datasets);
    for (Map.Entry<String, String> one : wanted.entrySet()) {
      found = found.compose(left -> having(left, one.getKey(), one.getValue()));
    }
    return found;
  }

  private Future<List<Dataset>> having(List<Dataset> datasets, String attribute, String value) {
    var found = new ArrayList<Dataset>();
    Future<?> tested = Future.succeededFuture();
    for (Dataset dataset : datasets) {
      tested =
          tested
              .compose(before -> has(dataset, attribute, value))
              .map(has -> has && found.add(dataset));
    }
    return tested.map(found);
  }

  /** The columns that every dataset has need no read, which may go to other clusters. */
  private Future<Boolean> has(Dataset dataset, String attribute, String value) {
    return Categories.of(attribute, dataset, dataset.columns(List.of())).contains(value)
        ? Future.succeededFuture(true)
        : of(dataset, attribute).map(values -> values.contains(value));
  }
}
