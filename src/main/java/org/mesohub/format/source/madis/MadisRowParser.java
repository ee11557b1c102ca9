package org.mesohub.format.source.madis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.netcdf.Header.Type;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.read.Sentinels;
import org.mesohub.format.read.TableCellParser;
import org.mesohub.format.text.BinaryDecimal;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * Parses MADIS records into rows. The data provider is the network, as station ids are unique only
 * within a provider. Each variable of the dictionary has the unit that the file declares; MADIS'
 * quality control letter for a value (its data descriptor) becomes the text of the variable's
 * flags. The {@link ProviderTable} chooses the columns of precipitation and radiation.
 */
final class MadisRowParser {
  static final String TIME = "observationTime";

  private static final String MADIS = "madis";
  private static final String STATION = "stationId";
  private static final String PROVIDER = "dataProvider";

  /** The variables that name a record's subprovider, in order of preference. */
  private static final List<String> SUBPROVIDER = List.of("subProvider", "stationType");

  /** What ends the name of a variable's data descriptor. */
  private static final String DESCRIPTOR = "DD";

  /** Values of one variable in a record: more are no sensors. */
  private static final int SENSORS_MAX = 16;

  private static final int UNIT_CHARS_MAX = 32;

  private static final double MICROS = 1_000_000;

  /** The ASCII characters as strings, so that a flag allocates nothing. */
  private static final String[] LETTERS =
      IntStream.range(0, 128).mapToObj(Character::toString).toArray(String[]::new);

  /** A column with its positions in the filler, which are -1 until it has a cell. */
  private static final class Target {
    final Column column;
    int cells = -1;
    int flags = -1;

    Target(Column column) {
      this.column = column;
    }
  }

  /** One value of a record. */
  private static final class Field {
    final RecordLayout.Variable variable;
    final int at;
    final Target plain;
    final Sentinels sentinels;
    final RecordLayout.@Nullable Variable descriptor;
    final @Nullable ProviderCodes codes;
    final Map<Integer, Target> byCode = new HashMap<>();

    Field(
        RecordLayout.Variable variable,
        int sensor,
        Column column,
        RecordLayout.@Nullable Variable descriptor,
        @Nullable ProviderCodes codes) {
      this.variable = variable;
      this.at = variable.at() + sensor * variable.type().bytes;
      this.plain = new Target(column);
      this.sentinels = Sentinels.ofMadis(column);
      this.descriptor = descriptor;
      this.codes = codes;
    }
  }

  private final BatchFiller filler;
  private final RowSink sink;
  private final RejectReporter rejects;
  private final List<Field> fields = new ArrayList<>();
  private final RecordLayout.Variable station;
  private final RecordLayout.Variable provider;
  private final RecordLayout.Variable time;
  private final List<RecordLayout.Variable> subproviders;
  private final Supplier<ProviderTable> tableSource;
  private @Nullable ProviderTable table;
  private final BinaryDecimal decimal = new BinaryDecimal();

  /**
   * @param variables record variables by name
   * @param table called once, not before the first record
   */
  MadisRowParser(
      Map<String, RecordLayout.Variable> variables,
      Supplier<ProviderTable> table,
      BatchFiller filler,
      RowSink sink) {
    this.filler = filler;
    this.sink = sink;
    this.rejects = new RejectReporter(sink);
    this.tableSource = table;
    this.subproviders =
        SUBPROVIDER.stream()
            .filter(variables::containsKey)
            .map(variables::get)
            .filter(variable -> variable.type() == Type.CHAR)
            .toList();
    this.station = needed(variables, STATION, Type.CHAR);
    this.provider = needed(variables, PROVIDER, Type.CHAR);
    this.time = needed(variables, TIME, Type.DOUBLE);
    variables.forEach((name, variable) -> add(variables, name, variable));
  }

  /** Whether a variable of this name is looked at. */
  static boolean reads(String name) {
    return name.equals(TIME)
        || name.equals(STATION)
        || name.equals(PROVIDER)
        || SUBPROVIDER.contains(name)
        || name.endsWith(DESCRIPTOR)
        || VariableDictionary.named(MADIS, name).isPresent();
  }

  private static RecordLayout.Variable needed(
      Map<String, RecordLayout.Variable> variables, String name, Type type) {
    RecordLayout.Variable variable = variables.get(name);
    if (variable == null || variable.type() != type || variable.elements() == 0) {
      throw new FormatException(
          "the netCDF file has no variable "
              + name
              + " for each record: expected a MADIS mesonet file with stationId, dataProvider and"
              + " observationTime");
    }
    return variable;
  }

  private void add(
      Map<String, RecordLayout.Variable> all, String name, RecordLayout.Variable variable) {
    Named named = VariableDictionary.named(MADIS, name).orElse(null);
    if (named == null) {
      return;
    }
    boolean text = variable.type() == Type.CHAR;
    if (text != (named.column().kind() == ValueKind.TEXT)) {
      throw new FormatException("the netCDF variable " + name + " has an unexpected type");
    }
    RecordLayout.Variable descriptor = all.get(name + DESCRIPTOR);
    boolean described = descriptor != null && descriptor.type() == Type.CHAR;
    int sensors = text ? 1 : Math.min(variable.elements(), SENSORS_MAX);
    for (int sensor = 0; sensor < sensors; sensor++) {
      Column column = column(name, named.column(), sensor, variable.units());
      fields.add(
          new Field(
              variable, sensor, column, described ? descriptor : null, ProviderCodes.of(name)));
    }
  }

  /** The dictionary's column in the file's unit. An unknown unit is kept as it is written. */
  private Column column(String name, Column usual, int sensor, String units) {
    var column = usual.withSensor(usual.sensor() + sensor);
    if (units.isEmpty() || usual.unit().isEmpty()) {
      return column; // the format defines the unit, or the values are codes
    }
    String unit =
        Units.code(units)
            .or(() -> Units.code(units.replaceFirst("s$", "")))
            .orElse(units.substring(0, Math.min(units.length(), UNIT_CHARS_MAX)));
    Column stated = column.withUnit(unit);
    if (!Units.convertible(usual.unit(), unit)) {
      sink.warn(
          "%s is not a known unit of %s: its values are stored with that unit, and are not converted or compared"
              .formatted(FieldText.quote(unit), name));
    }
    return stated;
  }

  /** Reads a record: one row, or one reject. */
  void record(byte[] b, int off, long number) {
    double seconds = time.unpacked(Type.DOUBLE.read(b, off + time.at()));
    double micros = seconds * MICROS;
    if (!(micros >= TimeRange.TIME_MIN_MICROS && micros < TimeRange.TIME_END_MICROS)) {
      reject(b, off, number, "observationTime " + seconds + " is not within 1800 to 2199");
      return;
    }
    filler.startRow();
    for (Field field : fields) {
      if (field.plain.column.kind() != ValueKind.TEXT) {
        number(field, b, off);
      } else if (!text(field, b, off)) {
        int at = off + station.at();
        rejects.addCell(
            number,
            "record: %s is longer than %d bytes"
                .formatted(field.plain.column.variable(), TableCellParser.TEXT_BYTES_MAX),
            b,
            at,
            end(b, at, station.elements()) - at);
      }
    }
    int stationAt = off + station.at();
    int stationEnd = end(b, stationAt, station.elements());
    int providerAt = off + provider.at();
    int providerEnd = end(b, providerAt, provider.elements());
    String fault =
        filler.endRow(b, stationAt, stationEnd, providerAt, providerEnd, Math.round(micros));
    if (fault != null) {
      reject(b, off, number, fault);
    }
  }

  /** Sets a text; false when it is too long to be stored. */
  private boolean text(Field field, byte[] b, int off) {
    int at = off + field.at;
    int end = end(b, at, field.variable.elements());
    if (end - at > TableCellParser.TEXT_BYTES_MAX) {
      return false;
    }
    if (end > at) {
      filler.text(cells(field, field.plain), new String(b, at, end - at, StandardCharsets.UTF_8));
    }
    return true;
  }

  /**
   * A cell that was never written is absent; one without a valid value, by the file's mark or one
   * that got through a conversion, is missing.
   */
  private void number(Field field, byte[] b, int off) {
    RecordLayout.Variable variable = field.variable;
    double number = variable.type().read(b, off + field.at);
    Double fill = variable.fill();
    if (fill != null && number == fill) {
      return;
    }
    Target target = field.codes == null ? field.plain : target(field, field.codes, b, off);
    int cells = cells(field, target);
    Double missing = variable.missing();
    double value = variable.unpacked(number);
    boolean isDouble = variable.type() == Type.DOUBLE || variable.packing() != null;
    int state =
        (missing != null && number == missing) || field.sentinels.isMissing(value)
            ? BinaryDecimal.NONE
            : decimal.of(value, isDouble);
    if (state == BinaryDecimal.NONE) {
      filler.missing(cells);
      return;
    }
    filler.decimal(cells, decimal.unscaled, state);
    RecordLayout.Variable descriptor = field.descriptor;
    if (descriptor != null) {
      byte letter = b[off + descriptor.at()];
      if (letter > ' ') {
        filler.text(flags(field, target), LETTERS[letter]);
      }
    }
  }

  private int cells(Field field, Target target) {
    if (target.cells < 0) {
      target.cells = open(field.plain.column, target.column);
    }
    return target.cells;
  }

  private int flags(Field field, Target target) {
    if (target.flags < 0) {
      target.flags =
          open(
              VariableDictionary.flags(field.plain.column),
              VariableDictionary.flags(target.column));
    }
    return target.flags;
  }

  private int open(Column plain, Column column) {
    if (!column.equals(plain)) {
      sink.moved(plain, column);
    }
    return filler.column(column);
  }

  /** The column that the provider table gives a field of a record. */
  private Target target(Field field, ProviderCodes codes, byte[] b, int off) {
    ProviderTable providers = table == null ? tableSource.get() : table;
    table = providers;
    String name = text(provider, b, off);
    int entry = providers.entry(name, "");
    for (int i = 0; entry == ProviderTable.UNLISTED && i < subproviders.size(); i++) {
      entry = providers.entry(name, text(subproviders.get(i), b, off));
    }
    return field.byCode.computeIfAbsent(
        providers.code(codes, entry), code -> target(field, codes, code, providers));
  }

  private Target target(Field field, ProviderCodes codes, int code, ProviderTable providers) {
    Column column = providers.column(codes, code, field.plain.column);
    String plain = VariableDictionary.label(field.plain.column);
    if (column == null) {
      sink.warn(
          "the meaning of %s = %d is unknown: %s of its providers is stored as %s, without a period"
              .formatted(codes.table, code, codes.variable, plain));
      return field.plain;
    }
    sink.note(
        code == 0
            ? "%s that the provider table does not define: %s".formatted(codes.variable, plain)
            : "%s with %s = %d: %s"
                .formatted(codes.variable, codes.table, code, VariableDictionary.label(column)));
    return new Target(column);
  }

  private static String text(RecordLayout.Variable variable, byte[] b, int off) {
    int at = off + variable.at();
    return new String(b, at, end(b, at, variable.elements()) - at, StandardCharsets.UTF_8);
  }

  private void reject(byte[] b, int off, long number, String reason) {
    int at = off + station.at();
    rejects.add(number, "record: " + reason, b, at, end(b, at, station.elements()) - at);
  }

  /** Texts are filled up with zeros, some with blanks. */
  static int end(byte[] b, int at, int length) {
    int end = at;
    while (end < at + length && b[end] != 0) {
      end++;
    }
    while (end > at && b[end - 1] == ' ') {
      end--;
    }
    return end;
  }
}
