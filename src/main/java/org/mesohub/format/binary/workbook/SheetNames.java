package org.mesohub.format.binary.workbook;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.container.ArchiveMembers;
import org.mesohub.format.binary.workbook.Book.Sheet;
import org.mesohub.observation.notice.PutCode;

/** Selects sheets by name, and judges whether a name can be that of a station. */
final class SheetNames {
  private static final int SHOWN_MAX = 20;

  /** Names of default sheets, processing stages, periods and variables. */
  private static final Pattern NO_STATION =
      Pattern.compile(
          "(?iu)(?<!\\p{L})(sheet|tab(le|elle|la)?|blad|blatt|feuil(le)?|hoja|foglio|plan(ilha)?|folha"
              + "|ark(usz)?|list|лист|シート|工作表|page|part|config|copy|export|(meta)?data|daten|datos|dados"
              + "|données|raw|processed|clean(ed)?|final|original|corrected|filled|qc|old|new|summary"
              + "|results?|observations?|weather|meteo|hour(ly)?|daily|day|week(ly)?|month(ly)?"
              + "|year(ly)?|annual|min(utes?)?|max|mean|spring|summer|autumn|fall|winter"
              + "|t(emp(eratur[ea]?)?|max|min)|rain(fall)?|precip\\p{L}*|wind|humidity|rh|pressure"
              + "|radiation|soil|snow"
              + "|jan(uary?|vier|eiro)?|feb(ruary?|rero)?|mar(ch|s|zo|ço)?|apr(il)?|ma[iy]o?|jun[eio]*"
              + "|jul[iyo]*|aug(ust)?|sept?(ember|iembre|embre)?|o[ck]t(ober|ubre|obre)?"
              + "|nov(ember|iembre|embre)?|de[cz](ember)?|enero|abril|agosto|diciembre|märz"
              + "|février|avril|juin|juillet|août|décembre)(?!\\p{L})"
              + "|(?<![\\p{L}0-9])(19|20)[0-9]{2}([01][0-9])?([0-3][0-9])?(?![0-9])"
              + "|^[QH]?[0-9]{1,2}([-._ ][0-9]{1,2})*$|^[0-9]+ ?(h|c?m)$|[年月]");

  private static final Pattern ANCILLARY =
      Pattern.compile(
          "(?iu)(?<!\\p{L})(indoor|inside|innen|notes?|notas|readme|metadata|summary|resumen?|résumé|statistics|stats|pivot|charts?|calibration|maintenance)(?!\\p{L})");

  private SheetNames() {}

  static boolean mayBeStation(Sheet sheet) {
    String name = sheet.name().replaceFirst("(?i)([ _](weather|data))+ *$", "");
    return !name.isBlank() && !NO_STATION.matcher(name).find();
  }

  /** Whether the name says that a sheet has no outdoor observations. */
  static boolean isAncillary(Sheet sheet) {
    return ANCILLARY.matcher(sheet.name()).find();
  }

  /**
   * The sheets to read, in the workbook's order. As in Excel, names are case-insensitive.
   *
   * @param wanted names separated by {@code /}, which no name contains; empty for visible sheets
   */
  static List<Sheet> select(List<Sheet> sheets, String wanted) {
    if (wanted.isEmpty()) {
      return sheets.stream().filter(sheet -> !sheet.hidden()).toList();
    }
    List<Sheet> named = new ArrayList<>();
    for (String name : wanted.split("/", -1)) {
      List<Sheet> found =
          sheets.stream()
              .filter(sheet -> sheet.name().strip().equalsIgnoreCase(name.strip()))
              .toList();
      if (found.isEmpty()) {
        throw new FormatException(
            PutCode.UNKNOWN_SHEET.of(ArchiveMembers.label(name), list(sheets)));
      }
      named.addAll(found);
    }
    return sheets.stream().filter(named::contains).toList();
  }

  static String list(List<Sheet> sheets) {
    return sheets.stream()
            .limit(SHOWN_MAX)
            .map(SheetNames::quoted)
            .collect(Collectors.joining(", "))
        + (sheets.size() > SHOWN_MAX ? " and " + (sheets.size() - SHOWN_MAX) + " more" : "");
  }

  static String quoted(Sheet sheet) {
    return "'" + ArchiveMembers.label(sheet.name()) + "'";
  }
}
