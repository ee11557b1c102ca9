package org.mesohub.grpc.wire;

import static org.mesohub.api.ApiException.invalid;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Answering;
import org.mesohub.api.OptionGuard;
import org.mesohub.api.PutOptions;
import org.mesohub.api.RangeCodec;
import org.mesohub.api.Right;
import org.mesohub.api.StationSearch;
import org.mesohub.format.Answers.Mode;
import org.mesohub.format.Encodings;
import org.mesohub.format.ReadSettings;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.FailureCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.Circle;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutToken;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Conditions;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.UnitChoice;
import org.mesohub.storage.scan.VariableNames;

/**
 * Validates {@code mesohub.v1} requests and converts them to domain values. A violation fails as
 * INVALID with the field's name.
 */
public final class RequestCodec {
  /** Most stations, networks or values of one condition in a request. */
  public static final int LIST_MAX = 10_000;

  static final int CONDITIONS_MAX = 100;

  static final int VARIABLES_MAX = 1_000;

  private static final int SEARCH_BYTES_MAX = 1_024;
  private static final int SOURCE_BYTES_MAX = 256;
  private static final int CLIENT_BYTES_MAX = 64;

  private RequestCodec() {}

  public static Selection selection(org.mesohub.proto.v1.Selection selection) {
    TimeRange range = RangeCodec.read(selection);
    count("selection.stations", selection.getStationsCount(), LIST_MAX);
    count("selection.networks", selection.getNetworksCount(), LIST_MAX);
    count("selection.where", selection.getWhereCount(), CONDITIONS_MAX);
    var where = new ArrayList<Condition>();
    for (int i = 0; i < selection.getWhereCount(); i++) {
      where.add(condition(selection.getWhere(i), "selection.where[" + i + "]"));
    }
    return new Selection(
        range,
        stations(selection.getStationsList(), selection.getGroupsList()),
        Set.copyOf(selection.getNetworksList()),
        selection.hasBbox() ? box(selection.getBbox()) : null,
        List.copyOf(where),
        groups(selection.getGroupsList()));
  }

  private static Groups groups(List<String> texts) {
    try {
      return Groups.parse(texts);
    } catch (InvalidQueryException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }

  /** A request that has lost its groups keeps their mark, and so selects nothing more. */
  private static List<StationSelector> stations(List<String> texts, List<String> groups) {
    return stations(groups.isEmpty() ? texts : OptionGuard.unmark(texts));
  }

  /** Warns where a 0 in {@code from_us} or {@code to_us} is taken as 1970, but may be omitted. */
  public static List<Notice> notices(org.mesohub.proto.v1.Selection selection) {
    if (selection.hasRange()) {
      return List.of();
    }
    if (selection.getFromUs() < 0 && selection.getToUs() == 0) {
      return List.of(FailureCode.RANGE_ENDS_IN_1970.of().at("selection.to_us"));
    }
    if (selection.getFromUs() == 0 && selection.getToUs() != 0) {
      return List.of(FailureCode.RANGE_STARTS_IN_1970.of().at("selection.from_us"));
    }
    return List.of();
  }

  /** The rows of a deletion. If it has {@code range}, the plain fields must confirm it. */
  public static Selection deletion(org.mesohub.proto.v1.Selection rows) {
    Selection selection = selection(rows);
    boolean hasPlain = rows.getFromUs() != 0 || rows.getToUs() != 0;
    TimeRange plain = RangeCodec.readPlain(rows.getFromUs(), rows.getToUs());
    if (rows.hasRange() && !(hasPlain && plain.equals(selection.range()))) {
      throw invalid(
          "selection.range: a deletion must confirm it; state the same times in from_us and to_us, with %d for an open start and %d for an open end"
              .formatted(TimeRange.TIME_MIN_MICROS, TimeRange.TIME_END_MICROS));
    }
    return selection;
  }

  public static List<StationSelector> stations(List<String> texts) {
    var stations = new ArrayList<StationSelector>(texts.size());
    for (int i = 0; i < texts.size(); i++) {
      StationSelector station = StationSelector.parse(texts.get(i));
      if (station.station().isEmpty()) {
        throw invalid(
            "selection.stations["
                + i
                + "]: a station id is required, KSLC or with its network 1/KSLC");
      }
      stations.add(station);
    }
    return List.copyOf(stations);
  }

  public static Selection stationSelection(StationsRequest request) {
    return new Selection(
        TimeRange.ALL,
        stations(request.getStationsList(), request.getGroupsList()),
        Set.copyOf(request.getNetworksList()),
        request.hasBbox() ? box(request.getBbox()) : null,
        List.of(),
        groups(request.getGroupsList()));
  }

  public static StationSearch search(StationsRequest request) {
    count("states", request.getStatesCount(), LIST_MAX);
    count("countries", request.getCountriesCount(), LIST_MAX);
    // Every station is compared with these texts.
    bytes("name", request.getName(), SEARCH_BYTES_MAX);
    request.getStatesList().forEach(state -> bytes("states", state, SEARCH_BYTES_MAX));
    request.getCountriesList().forEach(country -> bytes("countries", country, SEARCH_BYTES_MAX));
    List<String> variables = new ArrayList<>();
    for (String name : variables(request.getVariablesList())) {
      variables.add(
          VariableDictionary.named(name)
              .filter(named -> VariableNames.common(name).isEmpty())
              .map(named -> named.variable().id())
              .orElse(name));
    }
    Circle near = request.getNear();
    try {
      return new StationSearch(
          request.hasNear()
              ? new StationSearch.Circle(
                  near.getLatitude(), near.getLongitude(), near.getRadiusKm())
              : null,
          request.getStatesList(),
          request.getCountriesList(),
          request.getName(),
          variables,
          request.getUnplaced());
    } catch (IllegalArgumentException e) {
      throw invalid("near: " + e.getMessage());
    }
  }

  public static BoundingBox box(org.mesohub.proto.v1.BoundingBox box) {
    try {
      return new BoundingBox(box.getWest(), box.getSouth(), box.getEast(), box.getNorth());
    } catch (InvalidQueryException e) {
      throw invalid("selection.bbox: " + e.getMessage());
    }
  }

  private static Condition condition(org.mesohub.proto.v1.Condition condition, String field) {
    Condition.Op op =
        switch (condition.getOp()) {
          case EQ, NE, LT, LE, GT, GE, IN -> Condition.Op.valueOf(condition.getOp().name());
          case OP_UNSPECIFIED, UNRECOGNIZED ->
              throw invalid(field + ".op: one of EQ, NE, LT, LE, GT, GE, IN is required");
        };
    if (condition.getVariable().isEmpty()) {
      throw invalid(field + ".variable: specify a variable, TMPF or air_temperature for example");
    }
    int values = condition.getValuesCount();
    if (op == Condition.Op.IN ? values == 0 : values != 1) {
      throw invalid(
          field
              + ".values: "
              + values
              + " given, "
              + op
              + " takes "
              + (op == Condition.Op.IN ? "at least one" : "one"));
    }
    count(field + ".values", values, LIST_MAX);
    return new Condition(
        condition.getVariable(), op, List.copyOf(condition.getValuesList()), condition.getUnit());
  }

  public static Query query(QueryRequest request) {
    if (request.getAsOfCommit() < 0) {
      throw invalid("as_of_commit: a commit number is required, 0 for the latest");
    }
    if (request.getLimit() < 0) {
      throw invalid("limit: must not be negative, 0 is no limit");
    }
    if (request.getDeletions() && (!request.getHistory() || request.getCountOnly())) {
      throw invalid("deletions: requires history, and cannot be combined with count_only");
    }
    return Query.builder(selection(request.getSelection()))
        .variables(variables(request.getVariablesList()))
        .units(units(request.getUnits()))
        .asOfCommit(request.getAsOfCommit())
        .history(request.getHistory())
        .limit(request.getLimit())
        .deletions(request.getDeletions())
        .rules(rules(request.getRaw()))
        .quality(quality(request.getQuality()))
        .build();
  }

  /**
   * Interprets the bare numbers of a client's conditions in the query's units. Not for a query from
   * another cluster, whose conditions are final.
   */
  public static Query inUnits(Query query) {
    return query.of(
        Conditions.inUnits(query.selection(), UnitChoice.parse(query.units())), query.limit());
  }

  public static RuleMode rules(boolean raw) {
    return raw ? RuleMode.RAW : RuleMode.APPLY;
  }

  /**
   * The quality of a client's read. One that names none gets the reviewed record, unless it asks
   * for what was stored; to other clusters, an unspecified quality means keep.
   */
  public static org.mesohub.proto.v1.Quality ofClient(
      org.mesohub.proto.v1.Quality named, boolean asStored) {
    quality(named); // refuses an unknown number
    return named == org.mesohub.proto.v1.Quality.QUALITY_UNSPECIFIED
        ? org.mesohub.proto.v1.Quality.valueOf("QUALITY_" + Quality.byDefault(asStored))
        : named;
  }

  public static Quality quality(org.mesohub.proto.v1.Quality quality) {
    return switch (quality) {
      case QUALITY_UNSPECIFIED, QUALITY_KEEP -> Quality.KEEP;
      case QUALITY_MARK -> Quality.MARK;
      case QUALITY_REMOVE -> Quality.REMOVE;
      case UNRECOGNIZED ->
          throw invalid("quality: expected one of QUALITY_KEEP, QUALITY_MARK and QUALITY_REMOVE");
    };
  }

  public static List<String> variables(List<String> variables) {
    count("variables", variables.size(), VARIABLES_MAX);
    return List.copyOf(variables);
  }

  public static String units(String units) {
    if (units.isEmpty()) {
      return "source";
    }
    try {
      UnitChoice.parse(units);
    } catch (InvalidQueryException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
    return units;
  }

  private static final int ZONE_BYTES_MAX = 64;
  private static final int SHEETS_BYTES_MAX = 4 << 10;
  private static final int MAPPING_BYTES_MAX = 64 << 10;
  private static final int ANSWERS_BYTES_MAX = 1 << 20;

  /** The options of a caller's put. One who may not delete rows does not undo deletions either. */
  public static PutOptions.Builder options(PutHeader header, String principal, Set<Right> rights) {
    return options(header, principal).toBuilder()
        .keepsDeletions(header.getKeepDeletions() || !rights.contains(Right.DELETE))
        .keepsAttributes(!rights.contains(Right.CURATE));
  }

  public static PutOptions options(PutHeader header, String principal) {
    bytes("header.source", header.getSource(), SOURCE_BYTES_MAX);
    bytes("header.licence", header.getLicence(), SOURCE_BYTES_MAX);
    bytes("header.default_network", header.getDefaultNetwork(), StationKey.ID_BYTES_MAX);
    if (header.getPreview() && !header.getDryRun()) {
      throw invalid("header.preview: needs dry_run");
    }
    return PutOptions.builder(principal)
        .preview(header.getPreview())
        .token(header.hasToken() ? token("header.token", header.getToken()) : null)
        .source(header.getSource())
        .licence(header.getLicence())
        .defaultNetwork(header.getDefaultNetwork())
        .format(OptionGuard.unmark(header.getFormat()))
        .dryRun(header.getDryRun())
        .hints(hints(header))
        .answering(answering(header))
        .keepOtherNetworks(header.getKeepOtherNetworks())
        .passedOn(header.getPassedOn())
        .build();
  }

  private static Answering answering(PutHeader header) {
    if (header.getAccept() && header.getAsk()) {
      throw invalid("header.ask: not with accept; set one of them");
    }
    if (header.getAnswersList().stream().mapToLong(PutHeader.Answer::getSerializedSize).sum()
        > ANSWERS_BYTES_MAX) {
      throw invalid("header.answers: more than 1 MiB; send only those for this input");
    }
    var given = new HashMap<List<String>, String>();
    for (PutHeader.Answer answer : header.getAnswersList()) {
      String lines =
          given.merge(
              List.copyOf(answer.getHeadingsList()), answer.getLines(), (a, b) -> a + "\n" + b);
      bytes("header.answers.lines", lines, MAPPING_BYTES_MAX);
    }
    Mode mode = header.getAccept() ? Mode.ACCEPT : header.getAsk() ? Mode.ASK : Mode.DEFAULT;
    return new Answering(
        mode,
        header.getRemember(),
        given,
        header.getReportQuestions(),
        header.getReview() && header.getAsk(),
        header.getConfirmChanges());
  }

  private static PutOptions.Hints hints(PutHeader header) {
    bytes("header.zone", header.getZone(), ZONE_BYTES_MAX);
    bytes("header.mapping", header.getMapping(), MAPPING_BYTES_MAX);
    ZoneId zone = null;
    if (!header.getZone().isEmpty()) {
      zone = TimeExpression.zone(header.getZone()).orElse(null);
      if (zone == null) {
        throw invalid(
            "header.zone: \""
                + header.getZone()
                + "\" is not a time zone; write UTC, -07:00 or America/Denver");
      }
    }
    return new PutOptions.Hints(
        header.getAboutUs() == 0 ? null : header.getAboutUs(),
        zone,
        header.getMapping(),
        settings(header));
  }

  private static ReadSettings settings(PutHeader header) {
    bytes("header.station", header.getStation(), StationKey.ID_BYTES_MAX);
    bytes("header.time_format", header.getTimeFormat(), SOURCE_BYTES_MAX);
    bytes("header.sheet", header.getSheet(), SHEETS_BYTES_MAX);
    if (!List.of("", ".", ",").contains(header.getDecimal())) {
      throw invalid("header.decimal: the decimal mark must be \".\" or \",\"");
    }
    if (header.getIntervalS() < 0 || header.getContextBytes() < 0) {
      throw invalid("header.interval_s and header.context_bytes must not be negative");
    }
    return new ReadSettings(
        header.getStation(),
        header.getTimeFormat(),
        header.getDecimal(),
        header.getIntervalS(),
        header.getContextBytes(),
        header.getReplace(),
        header.getSheet(),
        header.getReplaceAll(),
        header.getEncoding().isEmpty() ? null : encoding(header.getEncoding()));
  }

  private static Charset encoding(String name) {
    return Encodings.named(name)
        .orElseThrow(() -> invalid("header.encoding: " + Encodings.unknown(name)));
  }

  public static PutOptions.@Nullable Token token(String field, PutToken token) {
    if (token.getClient().isEmpty()) {
      throw invalid(field + ".client: 1 to " + CLIENT_BYTES_MAX + " UTF-8 bytes are required");
    }
    bytes(field + ".client", token.getClient(), CLIENT_BYTES_MAX);
    if (token.getSequence() < 0) {
      throw invalid(field + ".sequence: must not be negative");
    }
    return new PutOptions.Token(token.getClient(), token.getSequence());
  }

  static void bytes(String field, String text, int max) {
    if (text.length() > max || text.getBytes(StandardCharsets.UTF_8).length > max) {
      throw invalid(field + ": at most " + max + " UTF-8 bytes");
    }
  }

  private static void count(String field, int count, int max) {
    if (count > max) {
      throw invalid(field + ": " + count + " are too many, at most " + max);
    }
  }
}
