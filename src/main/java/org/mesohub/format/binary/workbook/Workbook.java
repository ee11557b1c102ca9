package org.mesohub.format.binary.workbook;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Answers;
import org.mesohub.format.FormatException;
import org.mesohub.format.InputTable;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.SourceHints;
import org.mesohub.format.binary.container.ArchiveMembers;
import org.mesohub.format.binary.container.BinaryTable;
import org.mesohub.format.binary.container.Decoding;
import org.mesohub.format.binary.container.Layer;
import org.mesohub.format.binary.container.ZipArchive;
import org.mesohub.format.binary.workbook.Book.Sheet;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/**
 * Reads each visible or selected sheet of an Excel workbook as a CSV file. A sheet that is refused
 * and does not look like observations is skipped with a warning, provided that another sheet is
 * read.
 */
public final class Workbook {
  static final Decoding DECODING = new Decoding("the workbook");

  private static final int REFUSALS_SHOWN_MAX = 3;
  private static final int UNCLEAR_SHEETS_MAX = 32;

  /** Rows with a date and a number from which a sheet is taken to hold observations. */
  private static final int DATED_ROWS_MIN = 2;

  private final Layer layer;
  private final ArchiveMembers sheets;
  private final Book book;
  private final CellTexts cells;
  private final SheetOverlap overlap = new SheetOverlap();
  private final List<Sheet> stationSheets = new ArrayList<>();
  private final Map<Sheet, FormatException> refusals = new LinkedHashMap<>();

  /** By headings, the first refusal of a sheet of observations. */
  private final Map<List<String>, FormatException> unclear = new LinkedHashMap<>();

  private boolean delivered;

  /** Null until a sheet lacks a station. */
  private @Nullable Boolean hasSheetPerStation;

  private Workbook(Layer layer, Book book) {
    this.layer = layer;
    this.sheets = new ArchiveMembers(layer);
    this.book = book;
    this.cells = new CellTexts(book, layer.sink());
  }

  /** Reads an .xlsx file and returns the name of its format. */
  public static String read(ZipArchive archive, Layer layer) {
    var book = new BookParts(archive, layer);
    read(book, layer);
    return book.format;
  }

  static void read(Book book, Layer layer) {
    new Workbook(layer, book).read();
  }

  private void read() {
    RowSink sink = layer.sink();
    String wanted = layer.options().hints().settings().sheets();
    sink.sheets(book.sheets.stream().map(Sheet::name).toList());
    SourceHints hints = layer.options().hints();
    Map<Sheet, String> mappings = SheetMappings.of(hints.mapping(), book, cells);
    for (Sheet sheet : SheetNames.select(book.sheets, wanted)) {
      read(
          sheet,
          hints.withMapping(mappings.getOrDefault(sheet, hints.mapping())),
          !wanted.isEmpty());
      overlap.check();
      if (unclear.size() == UNCLEAR_SHEETS_MAX) {
        break;
      }
    }
    if (!unclear.isEmpty()) {
      throw allQuestions();
    }
    sink.applied(ReadOption.SHEET);
    List<Sheet> hidden =
        wanted.isEmpty() ? book.sheets.stream().filter(Sheet::hidden).toList() : List.of();
    Notice skipped =
        PutCode.HIDDEN_SHEETS_SKIPPED.of(
            hidden.size() == 1 ? "sheet" : "sheets", SheetNames.list(hidden));
    if (!delivered && (!refusals.isEmpty() || sheets.format().isEmpty())) {
      String reason =
          refusals.isEmpty()
              ? "the workbook has no cells with values; check the file"
              : refusals.values().stream()
                  .limit(REFUSALS_SHOWN_MAX)
                  .map(Throwable::getMessage)
                  .collect(Collectors.joining("\n"));
      String message = hidden.isEmpty() ? reason : skipped.text() + "\n" + reason;
      // Notes raise fewer questions than a table does.
      throw refusals.values().stream()
          .max(Comparator.comparingInt(one -> one.questions().size()))
          .map(cause -> new FormatException(message, 0, cause))
          .orElseGet(() -> new FormatException(message));
    }
    if (!hidden.isEmpty()) {
      sink.warn(skipped);
    }
    if (!stationSheets.isEmpty()) {
      sink.warn(PutCode.SHEETS_ARE_STATIONS.of(SheetNames.list(stationSheets)));
    }
    refusals.forEach((sheet, refusal) ->
        sink.warn(PutCode.SHEET_SKIPPED.of(firstReason(sheet, refusal), SheetNames.quoted(sheet))));
    if (cells.lacksResults()) {
      sink.warn(
          "the workbook has formulas that were never calculated, which are read as empty; open it in a spreadsheet program, recalculate it, save it and put it again");
    }
    sheets.finish();
  }

  /**
   * @param required whether the sender named the sheet
   */
  private void read(Sheet sheet, SourceHints hints, boolean required) {
    List<String> headings = new ArrayList<>();
    Answers answers = layer.options().answers();
    Answers watched =
        answers.watchedBy((names, lines) -> {
          headings.clear();
          headings.addAll(names);
        });
    ReaderOptions options = layer.options().withHints(hints).withAnswers(watched);
    var merges = new MergedRanges(book, sheet);
    FormatException refusal = tryRead(sheet, merges, options);
    if (refusal != null
        && hints.settings().station().isEmpty()
        && asksForStation(refusal)
        && isStation(sheet)) {
      ReadSettings named = hints.settings().withStation(sheet.name().strip());
      FormatException again =
          tryRead(sheet, merges.rewound(), options.withHints(hints.withSettings(named)));
      if (again == null) {
        stationSheets.add(sheet);
        return;
      }
      if (!asksForStation(again)) {
        refusal = withoutLine(again, "station : " + named.station());
      }
    }
    if (refusal == null) {
      return;
    }
    FormatException asking =
        FormatException.asking(
            String.valueOf(refusal.getMessage()),
            refusal.questions().stream().map(one -> one.withHeadings(headings)).toList(),
            refusal.table());
    if (!required && (!hasObservations(sheet) || SheetNames.isAncillary(sheet))) {
      refusals.put(sheet, asking);
    } else if (refusal.questions().isEmpty() && unclear.isEmpty()) {
      throw refusal;
    } else {
      unclear.putIfAbsent(headings, asking);
    }
  }

  /** Whether a refusal asks for the option, or proposes a column or the headings as stations. */
  private static boolean asksForStation(FormatException refusal) {
    return refusal.questions().stream()
        .anyMatch(one ->
            one.option().equals("station")
                || one.proposal().lines().anyMatch(line -> line.startsWith("station = ")));
  }

  /** Without the advice and the offered mapping, for which a warning has no room. */
  private static String firstReason(Sheet sheet, FormatException refusal) {
    String text =
        refusal.questions().isEmpty()
            ? String.valueOf(refusal.getMessage())
            : "sheet " + SheetNames.quoted(sheet) + ": " + refusal.questions().get(0).reason();
    return text.split("[;\n]", 2)[0];
  }

  /** One refusal for all unclear sheets. An option, such as the zone, is asked for once. */
  private FormatException allQuestions() {
    Map<Object, Question> questions = new LinkedHashMap<>();
    unclear.values().stream()
        .flatMap(refusal -> refusal.questions().stream())
        .forEach(
            one -> questions.putIfAbsent(one.option().equals("mapping") ? one : one.option(), one));
    return FormatException.asking(
        unclear.values().stream()
            .limit(REFUSALS_SHOWN_MAX)
            .map(Throwable::getMessage)
            .collect(Collectors.joining("\n")),
        List.copyOf(questions.values()),
        unclear.values().iterator().next().table());
  }

  /** Removes a line from an offered mapping, which would apply it to all sheets. */
  private static FormatException withoutLine(FormatException refusal, String line) {
    InputTable table = refusal.table();
    if (table == null) {
      return refusal;
    }
    InputTable shorter = withoutLine(table, line);
    return FormatException.asking(
        String.valueOf(refusal.getMessage()).replace(table.draft(), shorter.draft()),
        refusal.questions(),
        shorter);
  }

  private static InputTable withoutLine(InputTable table, String line) {
    return new InputTable(
        table.settings(), table.columns(), table.draft().replace("\n" + line + "\n", "\n"));
  }

  /** Keeps a station that only a sheet's name gives out of the printed mapping. */
  private RowSink withoutSheetStation(RowSink sink, ReaderOptions options) {
    String station = options.hints().settings().station();
    return station.equals(layer.options().hints().settings().station())
        ? sink
        : new ForwardingSink(sink) {
          @Override
          public void table(Supplier<InputTable> table) {
            super.table(() -> withoutLine(table.get(), "station : " + station));
          }
        };
  }

  /** Returns why the sheet was refused before any of its rows was read, else null. */
  private @Nullable FormatException tryRead(
      Sheet sheet, MergedRanges merges, ReaderOptions options) {
    String label = "sheet " + SheetNames.quoted(sheet);
    ArchiveMembers.Member member = sheets.open(label);
    RowSink sink = overlap.observe(sheet, withoutSheetStation(member.sink(), options));
    try (Book.Rows rows = book.rows(sheet)) {
      var table =
          new SheetTable(
              merges, new BinaryTable(layer, book.format, options, sink, member::refusal));
      var midnights = new Midnights();
      while (rows.next()) {
        List<String> texts = cells.of(rows.cells(), midnights);
        if (!texts.isEmpty()) {
          table.add(rows.number(), texts);
        }
      }
      String format = table.finish();
      if (!format.isEmpty()) {
        member.finish(format);
      }
      table.report(text -> layer.sink().warn(label + ": " + text));
    } catch (FormatException e) {
      if (!member.wasRefused() || member.hasDelivered()) {
        throw e;
      }
      return e;
    }
    delivered |= member.hasDelivered();
    return null;
  }

  /** The name of a workbook's only table is more likely that of its file or its subject. */
  private boolean isStation(Sheet sheet) {
    if (hasSheetPerStation == null) {
      hasSheetPerStation =
          book.sheets.stream()
                  .filter(one -> !one.hidden() && SheetNames.mayBeStation(one))
                  .filter(this::hasObservations)
                  .limit(2)
                  .count()
              == 2;
    }
    return hasSheetPerStation && SheetNames.mayBeStation(sheet);
  }

  /** Whether a sheet has rows with a date and a number. If not, its checksum has been verified. */
  private boolean hasObservations(Sheet sheet) {
    try (Book.Rows rows = book.rows(sheet)) {
      var midnights = new Midnights();
      int dated = 0;
      while (dated < DATED_ROWS_MIN && rows.next()) {
        var line = new Line(rows.number(), cells.of(rows.cells(), midnights), List.of());
        dated += line.hasDateAndNumber() ? 1 : 0;
      }
      return dated == DATED_ROWS_MIN;
    }
  }
}
