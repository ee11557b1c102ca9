package org.mesohub.manual;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static org.mesohub.manual.Markdown.code;
import static org.mesohub.manual.Markdown.codes;
import static org.mesohub.manual.Markdown.table;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.Resources;
import org.mesohub.observation.Column;
import org.mesohub.observation.UnitSystem;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.storage.scan.filter.CommonNames;

/** The dictionary, the other names of variables, derived variables and units. */
final class VariablesPage {
  private static final String TSV = Resources.text(VariableDictionary.class, "variables.tsv");

  private VariablesPage() {}

  static String text() {
    return """
    # Variables

    Look up the name of a quantity or a unit here, for `--var`, conditions, mappings and headings. Most names are those of the Climate and
    Forecast (CF) conventions. A source's quality flags are the text variable `NAME_qc`, and any other column of a file keeps its own name.

    ## Common names

    %s
    ## Dictionary

    The columns `dictionary`, `metric` and `english` have the unit in each system of `--units`. The valid range is in the dictionary's unit.

    %s
    ## Names of data sources

    These names of MesoWest, Synoptic, MADIS, the Oklahoma Mesonet and IEM imply the unit, period and level beside them.

    %s
    ## Derived variables

    `--derive` computes these where they were not observed. [Statistics](statistics.md) has the methods.

    %s
    ## Units

    %s\
    """
        .formatted(commonNames(), dictionary(), sourceNames(), derived(), units());
  }

  private static String commonNames() {
    Map<List<String>, List<String>> words =
        CommonNames.words().stream()
            .filter(word -> !CommonNames.variables(word).isEmpty()) // not a source's name
            .collect(groupingBy(CommonNames::variables, LinkedHashMap::new, toList()));
    return table(
        "common name, variables",
        words.entrySet().stream().map(e -> List.of(codes(e.getValue()), codes(e.getKey()))));
  }

  private static String dictionary() {
    return table(
        "variable, label, dictionary, metric, english, valid range, note",
        VariableDictionary.variables().stream()
            .map(variable ->
                List.of(
                    code(variable.id()),
                    Wording.title(variable.id()),
                    variable.kind() == ValueKind.TEXT
                        ? "text"
                        : unit(variable, UnitSystem.DICTIONARY),
                    unit(variable, UnitSystem.METRIC),
                    unit(variable, UnitSystem.ENGLISH),
                    range(variable),
                    note(variable))));
  }

  private static String unit(Variable variable, UnitSystem system) {
    return Wording.symbol(VariableDictionary.unit(variable, system));
  }

  private static String range(Variable variable) {
    return VariableDictionary.range(
            new Column(variable.id(), "", 0, 0, variable.unit(), variable.kind()))
        .map(range -> number(range.min()) + " to " + number(range.max()))
        .orElse("");
  }

  private static String number(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  /** The comment directly above the variable's line. */
  private static String note(Variable variable) {
    var comment = Pattern.compile("(?m)^# ([^\t\n]+)\n" + variable.id() + "\t").matcher(TSV);
    return comment.find() ? comment.group(1) : "";
  }

  /** Where sources share a name, it has the meaning that a request gives it. */
  private static String sourceNames() {
    Map<String, List<String>> names =
        Stream.of("mesowest", "synoptic", "madis", "oklahoma", "iem", "mesowest-dat")
            .flatMap(source -> VariableDictionary.names(source).keySet().stream())
            .distinct()
            .filter(name -> VariableDictionary.variable(name).isEmpty())
            .collect(groupingBy(name -> column(name).variable()));
    return table(
        "variable, names",
        VariableDictionary.variables().stream()
            .map(Variable::id)
            .filter(names::containsKey)
            .map(id ->
                List.of(
                    code(id),
                    names.get(id).stream().map(VariablesPage::implying).collect(joining(", ")))));
  }

  private static Column column(String name) {
    return VariableDictionary.named(name).orElseThrow().column();
  }

  private static String implying(String name) {
    Column column = column(name);
    String qualifiers = Wording.name(column).substring(Wording.label(column.variable()).length());
    String implied = Wording.symbol(column.unit()) + qualifiers;
    return code(name) + (implied.isEmpty() ? "" : " (" + implied.replaceFirst("^, ", "") + ")");
  }

  private static String derived() {
    return table(
        "variable, label, unit, possible inputs",
        Stream.of(Derived.values())
            .map(one ->
                List.of(
                    code(one.variable()),
                    Wording.title(one.variable()),
                    one.column().unit().isEmpty() ? "text" : Wording.symbol(one.column().unit()),
                    one.inputVariables().stream()
                        .filter(input -> !input.equals(one.variable()))
                        .map(Wording::label)
                        .collect(joining(", ")))));
  }

  private static String units() {
    return table(
        "quantity, UCUM code, other spellings (in any case)",
        Units.TABLE
            .lines()
            .map(line -> line.split(" +\\| "))
            .map(cells -> List.of(cells[1], code(cells[0]), codes(List.of(cells[5].split(", "))))));
  }
}
