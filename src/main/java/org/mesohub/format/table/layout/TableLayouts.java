package org.mesohub.format.table.layout;

import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.SourceHints;
import org.mesohub.format.profile.Profile;
import org.mesohub.format.table.DelimitedReader;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TableSettings;
import org.mesohub.format.table.layout.columns.FlagFields;
import org.mesohub.format.table.layout.mapped.MappedPlanner;
import org.mesohub.format.table.layout.plain.PlainTables;
import org.mesohub.format.table.layout.providers.GhcnhLayout;
import org.mesohub.format.table.layout.providers.IemLayout;
import org.mesohub.format.table.layout.providers.IsdLayout;
import org.mesohub.format.table.layout.providers.IsdLiteLayout;
import org.mesohub.format.table.layout.providers.LcdLayout;
import org.mesohub.format.table.layout.providers.NdbcLayout;
import org.mesohub.format.table.layout.providers.NoaaStationListLayout;
import org.mesohub.format.table.layout.providers.SynopticCsvLayout;
import org.mesohub.format.table.layout.providers.Toa5Layout;
import org.mesohub.format.table.layout.providers.UscrnLayout;
import org.mesohub.format.table.layout.providers.WeewxLayout;
import org.mesohub.format.table.layout.providers.Wis2boxLayout;
import org.mesohub.format.table.layout.stationlist.StationListLayout;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.text.LineCutter;
import org.mesohub.observation.notice.PutCode;

/** Makes the reader of a delimited table: by its mapping, a known layout, or its headings. */
public final class TableLayouts {
  private static final ColumnMapping NO_CORRECTIONS = ColumnMapping.parse("");
  private static final Pattern KEEPS_PROFILE =
      Pattern.compile("(?im)^[\\h\\uFEFF]*+columns\\h*+[:=]\\h*+profile");
  private static final Pattern PROFILE_SETTING =
      Pattern.compile("columns|station|zone|(missing|scale)\\s.+");
  private static final TableLayout TOA5 = new Toa5Layout();

  /** The most specific first. */
  private static final List<TableLayout> KNOWN =
      List.of(
          TOA5,
          new SynopticCsvLayout(),
          new IemLayout(),
          new Wis2boxLayout(),
          new WeewxLayout(),
          new IsdLayout(),
          new LcdLayout(),
          new GhcnhLayout(),
          new NdbcLayout(),
          new UscrnLayout(),
          new IsdLiteLayout(),
          new NoaaStationListLayout(),
          new StationListLayout());

  /** How the text of a profile's {@code ask} line offers another profile. */
  private static final Pattern OFFER = Pattern.compile("--format ([\\w-]+) \\(([^)]+)\\)");

  private TableLayouts() {}

  /**
   * @param notATable makes the error for an input that is no table, from its first line
   */
  public static DelimitedReader reader(
      ReaderOptions options, RowSink sink, Function<String, FormatException> notATable) {
    return reader(options, sink, false, notATable);
  }

  /**
   * @param hasKeyedRecords see {@link TableContext#hasKeyedRecords}
   */
  public static DelimitedReader reader(
      ReaderOptions options,
      RowSink sink,
      boolean hasKeyedRecords,
      Function<String, FormatException> notATable) {
    ColumnMapping mapping = ColumnMapping.parse(options.hints().mapping());
    var context =
        new TableContext(
            options, settings(options.hints(), mapping, mapping.settings().zone()), sink);
    context.hasKeyedRecords = hasKeyedRecords;
    sink.applied(ReadOption.MAPPING);
    return new DelimitedReader(context, sample -> open(sample, mapping, notATable));
  }

  private static TableSection open(
      TableSample sample, ColumnMapping mapping, Function<String, FormatException> notATable) {
    sample.context().beginTable();
    return switch (mapping.layout()) {
      case UNSTATED ->
          mapping.describesColumns()
              ? MappedPlanner.open(mapping, sample, KNOWN)
              : detect(sample, mapping, notATable);
      case PLAIN -> plain(sample, mapping, notATable);
      case TOA5 -> {
        Table table = TOA5.find(sample);
        if (table == null) {
          throw new FormatException(
              "the mapping has 'layout : toa5', but the table has no TOA5 header; nothing was stored: remove that line");
        }
        yield TOA5.open(table, mapping);
      }
    };
  }

  /** The reader of a producer's file; throws if the profile has a question for the sender. */
  public static DelimitedReader reader(Profile profile, ReaderOptions options, RowSink sink) {
    return reader(profile, NO_CORRECTIONS, options, sink);
  }

  /**
   * The reader of a producer's file under the sender's mapping; null if that replaces the profile,
   * as it does without {@code columns : profile}.
   */
  public static @Nullable DelimitedReader corrected(
      Supplier<@Nullable Profile> finder, ReaderOptions options, RowSink sink) {
    // Other readers have mappings that a table could not take, so the text is not parsed first.
    String text = options.hints().mapping();
    Profile profile = KEEPS_PROFILE.matcher(text).find() ? finder.get() : null;
    if (profile == null) {
      return null;
    }
    ColumnMapping given = ColumnMapping.parse(text);
    ColumnMapping own = profile.mapping();
    if (!given.roles().isEmpty()
        || own.isLong()
        || own.isWide()
        || own.isStationList()
        || !given.written().stream()
            .allMatch(line -> line.assigns() || PROFILE_SETTING.matcher(line.key()).matches())) {
      throw new FormatException(
          "'columns : profile' corrects only variables that have a column each, and takes 'ignore', 'scale', 'missing COLUMN', 'station : ID' and 'zone'; nothing was stored: remove the other lines, or write a complete mapping");
    }
    sink.applied(ReadOption.MAPPING);
    return reader(profile, given, options, sink);
  }

  private static DelimitedReader reader(
      Profile profile, ColumnMapping given, ReaderOptions options, RowSink sink) {
    ColumnMapping mapping = profile.mapping();
    if (!mapping.source().question().isEmpty()) {
      return reader(
          chosen(mapping.source().question(), given, options, sink), given, options, sink);
    }
    var context =
        new TableContext(
            options, settings(options.hints(), mapping, given.settings().zone()), sink);
    return new DelimitedReader(
        context, sample -> MappedPlanner.open(profile.name(), mapping, sample, given));
  }

  /** The offered profile that the station remembers; throws the question if there is none. */
  private static Profile chosen(
      String text, ColumnMapping given, ReaderOptions options, RowSink sink) {
    List<Question.Choice> profiles =
        OFFER
            .matcher(text)
            .results()
            .map(offer -> new Question.Choice(offer.group(1), offer.group(2)))
            .toList();
    if (profiles.isEmpty()) {
      throw new FormatException(text);
    }
    // A file that names its stations is a download, whose units are chosen each time.
    boolean areOfLoggers =
        profiles.stream()
            .map(offer -> options.profiles().select(offer.value()).selectedProfile())
            .allMatch(one ->
                one != null
                    && one.mapping().source().question().isEmpty()
                    && !one.mapping().roles().containsKey(Role.STATION));
    if (areOfLoggers) {
      String station = settings(options.hints(), given, null).station();
      String name =
          options
              .answers()
              .records()
              .profile(options.defaultNetwork(), station, profiles)
              .orElse("");
      if (!name.isEmpty()) {
        sink.note(PutCode.RECORD_USED.of("format " + name));
        return options.profiles().named(name);
      }
    }
    throw FormatException.asking(text, new Question("format", text.split(";", 2)[0], profiles));
  }

  private static TableSection detect(
      TableSample sample, ColumnMapping mapping, Function<String, FormatException> notATable) {
    for (TableLayout layout : KNOWN) {
      Table table = layout.find(sample);
      if (table != null) {
        if (!mapping.flags().isEmpty()) {
          throw FlagFields.unused("a format with its own rules");
        }
        return mapping.source().detectsColumns() ? layout.open(table, mapping) : layout.open(table);
      }
    }
    return plain(sample, mapping, notATable);
  }

  private static TableSection plain(
      TableSample sample, ColumnMapping mapping, Function<String, FormatException> notATable) {
    Table table = PlainTables.find(sample);
    if (table == null) {
      throw notATable.apply(sample.rows().get(0).text());
    }
    return PlainTables.open(table, mapping);
  }

  /** Options go before the mapping, so that one mapping can serve many stations. */
  private static TableSettings settings(
      SourceHints hints, ColumnMapping mapping, @Nullable ZoneId mappedZone) {
    ReadSettings options = hints.settings();
    ColumnMapping.Settings mapped = mapping.settings();
    ZoneId zone = hints.zone();
    if (zone != null && mappedZone != null && !zone.getRules().equals(mappedZone.getRules())) {
      throw new FormatException(
          "--zone is %s, but the mapping's zone is %s; nothing was stored: remove one of them"
              .formatted(zone, mappedZone),
          PutCode.ZONES_DIFFER.of(zone, mappedZone));
    }
    return new TableSettings(
        options.station().isEmpty()
            ? mapping.roleConstants().getOrDefault(Role.STATION, "")
            : options.station(),
        mapping.roleConstants().getOrDefault(Role.NETWORK, ""),
        zone == null ? mappedZone : zone,
        options.timeFormat().isEmpty() ? mapped.timeFormat() : options.timeFormat(),
        options.decimal().isEmpty()
            ? mapped.decimal()
            : Character.valueOf(options.decimal().charAt(0)),
        mapped.missing(),
        mapping.lines().widths().isEmpty()
            ? mapped.separator()
            : Character.valueOf(LineCutter.SEPARATOR),
        mapping.lines());
  }
}
