package org.mesohub.node.delivery;

import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.RowStyle;
import org.mesohub.http.wire.table.GenericWriter;
import org.mesohub.http.wire.table.Headings;
import org.mesohub.http.wire.table.ObservationWriter;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.OutputFormat.Trait;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.proto.v1.Delivery;
import org.mesohub.storage.scan.StationTimeline;

/**
 * Writes rows as a recipient wants them. Pure.
 *
 * @param columns null for those of {@code get}
 * @param scheme of the identifiers that replace the stations' ids; empty for none
 */
record RowLayout(
    OutputFormat format, ZoneId zone, @Nullable RecipientColumns columns, String scheme) {
  private static final int NAMED_MAX = 5;

  /** Fails as INVALID. */
  static RowLayout of(Delivery delivery) {
    List<OutputFormat> formats =
        Stream.of(OutputFormat.values()).filter(one -> one != OutputFormat.table).toList();
    OutputFormat format = FileFormats.choose(delivery.getFormat(), OutputFormat.csv, formats);
    ZoneId zone =
        TimeExpression.zone(delivery.getZone().isEmpty() ? "Z" : delivery.getZone())
            .orElseThrow(() ->
                ApiException.invalid(
                    "--zone: '%s' is not one zone, such as America/Denver or -07:00"
                        .formatted(delivery.getZone())))
            .normalized();
    boolean hasColumns = delivery.getColumnsCount() > 0;
    if (format.has(Trait.FIXED)
        && (hasColumns || !delivery.getUnits().isEmpty() || !zone.equals(ZoneOffset.UTC))) {
      throw ApiException.invalid(
          "--format "
              + format
              + " has fixed columns, units and UTC times; remove --column, --units and --zone, or use csv");
    }
    if (hasColumns && delivery.getVariablesCount() > 0) {
      throw ApiException.invalid("--column chooses the variables; remove --var");
    }
    RecipientColumns columns =
        hasColumns ? RecipientColumns.of(delivery.getColumnsList(), delivery.getUnits()) : null;
    return new RowLayout(format, zone, columns, delivery.getStationIds().toLowerCase(Locale.ROOT));
  }

  /** The variables of the recipient's columns. */
  List<String> variables() {
    return columns == null ? List.of() : columns.variables();
  }

  /**
   * Fails as INVALID if the format cannot hold the rows.
   *
   * @param name without an extension
   * @param header the columns of all batches
   * @param stations all that the delivery selects
   */
  Parcel write(
      String name,
      List<Column> header,
      List<ObservationBatch> batches,
      List<StationInfo> stations,
      Consumer<Notice> warnings) {
    Map<StationKey, StationKey> ids = ids(stations, warnings);
    var style = new RowStyle(Headings.usualIn(format)::of, zone).withoutMissing();
    RecipientColumns own = columns == null ? null : columns.storedAs(header);
    // The JSON of a table has arrays for its rows, where that of get has objects.
    boolean isJoined = own != null && format == OutputFormat.json;
    ObservationWriter writer =
        own == null
            ? ObservationWriter.of(format, header, FormulaGuard.ON, style, records(stations, ids))
            : new ObservationWriter(
                format,
                style,
                new GenericWriter(
                    isJoined ? OutputFormat.ndjson : format,
                    FormulaGuard.ON,
                    style,
                    own.columns()));
    List<ObservationBatch> shaped =
        own == null ? batches : batches.stream().map(own::apply).toList();
    var out = new ByteBuilder(1 << 16);
    try {
      writer.head(out);
      shaped.forEach(batch -> writer.rows(renamed(batch, ids), out));
      writer.tail(out);
    } catch (FormatException e) {
      throw ApiException.invalid(
          "the format " + format + " cannot hold the rows: " + e.getMessage());
    }
    writer.notes().forEach(note -> warnings.accept(Notice.warning(note)));
    if (own != null && !batches.isEmpty()) {
      own.emptyIn(shaped)
          .forEach(empty -> warnings.accept(ChangeCode.DELIVERED_COLUMN_EMPTY.of(empty)));
    }
    int rows = batches.stream().mapToInt(ObservationBatch::rows).sum();
    byte[] content =
        isJoined
            ? out.toString()
                .lines()
                .collect(Collectors.joining(",\n", "[\n", "\n]\n"))
                .getBytes(StandardCharsets.UTF_8)
            : out.toBytes();
    return FileFormats.parcel(name, format, content, rows + (rows == 1 ? " row" : " rows"));
  }

  /** Fails as INVALID for a column that names a stored variable, but none of its columns. */
  void requireColumnsIn(List<Column> header) {
    if (columns != null) {
      columns.requireIn(header);
    }
  }

  /** Whether a later row leaves the values in force that it does not mention. */
  boolean revisesByValue() {
    return format == OutputFormat.shef;
  }

  /**
   * The stations that have an id for the recipient, which might take any other for a stranger's.
   */
  List<StationInfo> named(List<StationInfo> stations) {
    return stations.stream().filter(one -> id(one).isPresent()).toList();
  }

  private Optional<String> id(StationInfo station) {
    return scheme.isEmpty()
        ? Optional.of(station.key().station())
        : station.history().periods().reversed().stream()
            .flatMap(period -> Stream.ofNullable(period.identifiers().get(scheme)))
            .findFirst();
  }

  /** The key of each named station in the file. Fails if a reader could not tell two apart. */
  Map<StationKey, StationKey> ids(List<StationInfo> stations, Consumer<Notice> warnings) {
    boolean hasNetwork = columns == null || columns.hasNetwork();
    var ids = new HashMap<StationKey, StationKey>();
    var holders = new HashMap<StationKey, StationKey>();
    var lacking = new ArrayList<StationKey>();
    for (StationInfo station : stations) {
      StationKey key = station.key();
      String id = id(station).orElse(null);
      if (id == null) {
        lacking.add(key);
        continue;
      }
      ids.put(key, new StationKey(key.network(), id));
      StationKey other = holders.put(new StationKey(hasNetwork ? key.network() : "", id), key);
      if (other != null) {
        throw ApiException.invalid(ChangeCode.DELIVERED_IDS_EQUAL.of(other, key, id));
      }
    }
    if (!lacking.isEmpty()) {
      String named =
          lacking.stream().limit(NAMED_MAX).map(String::valueOf).collect(Collectors.joining(", "));
      String more =
          lacking.size() > NAMED_MAX ? " and " + (lacking.size() - NAMED_MAX) + " more" : "";
      warnings.accept(ChangeCode.STATIONS_NOT_DELIVERED.of(scheme, named, more));
    }
    return ids;
  }

  private static ObservationBatch renamed(ObservationBatch rows, Map<StationKey, StationKey> ids) {
    List<StationKey> stations =
        rows.stations().stream().map(key -> ids.getOrDefault(key, key)).toList();
    return new ObservationBatch(
        rows.rows(), stations, rows.station(), rows.timeMicros(), rows.columns());
  }

  private static Function<StationKey, RecordHistory> records(
      List<StationInfo> stations, Map<StationKey, StationKey> ids) {
    var byId = new HashMap<StationKey, StationInfo>();
    stations.stream()
        .filter(one -> ids.containsKey(one.key()))
        .forEach(one -> byId.put(ids.get(one.key()), one));
    return key -> {
      StationInfo one = byId.get(key);
      return one == null
          ? RecordHistory.NONE
          : StationTimeline.of(one.history(), one.description(), one.places()).history();
    };
  }
}
