package org.mesohub.cli.export.dataset;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.mesohub.observation.station.Licences;
import org.mesohub.observation.station.NetworkDescription;

/**
 * How a data set is cited. It states only what the configuration and the rows say.
 *
 * @param networks those of the rows
 * @param licences of each network's rows; the empty text stands for rows without one
 * @param origin a sentence with the cluster and the commit
 */
public record Citation(
    SortedMap<String, NetworkDescription> networks,
    SortedMap<String, SortedSet<String>> licences,
    String origin,
    long commit) {
  /** Networks named in a line. */
  private static final int NAMED_MAX = 10;

  /** The distinct texts of a field; none unless every network has one. */
  private List<String> ofAll(Function<NetworkDescription, String> field) {
    List<String> texts = networks.values().stream().map(field).distinct().toList();
    return texts.contains("") ? List.of() : texts;
  }

  /** Empty unless every network has one. */
  public String title() {
    return String.join("; ", ofAll(NetworkDescription::title));
  }

  /** The licences of the rows; none if some rows have none, which the others must not hide. */
  public List<String> commonLicences() {
    List<String> all = licences.values().stream().flatMap(SortedSet::stream).distinct().toList();
    return all.contains("") ? List.of() : all;
  }

  /** The licences of a network's rows, as a text. */
  public String licence(String network) {
    SortedSet<String> own = licences.get(network);
    return own == null || (own.size() == 1 && own.contains(""))
        ? ""
        : own.stream()
            .map(licence -> licence.isEmpty() ? "not stated for some rows" : licence)
            .collect(Collectors.joining("; "));
  }

  public String text() {
    var text = new StringBuilder();
    networks.forEach((network, about) -> {
      text.append("Network ").append(network).append('\n');
      line(text, "Cite as", about.citation());
      line(text, "Title", about.title());
      line(text, "Institution", about.institution());
      line(text, "DOI", about.doiUrl());
      line(text, "Contact", about.contact());
      line(text, "Licence", licence(network).isEmpty() ? "not stated" : licence(network));
      text.append('\n');
    });
    return text + origin + "\n";
  }

  private static void line(StringBuilder text, String label, String value) {
    if (!value.isEmpty()) {
      text.append("  ").append(label).append(": ").append(value).append('\n');
    }
  }

  /** The Citation File Format 1.2.0, which requires a title and authors. */
  public Optional<String> cff() {
    List<String> authors = ofAll(NetworkDescription::institution);
    if (title().isEmpty() || authors.isEmpty()) {
      return Optional.empty();
    }
    var lines = new ArrayList<>(List.of("cff-version: 1.2.0", "type: dataset"));
    String requested = String.join(" ", ofAll(NetworkDescription::citation));
    lines.add(
        entry(
            "message",
            "If you use this data set, please cite "
                + (requested.isEmpty() ? "it as below." : requested)));
    lines.add(entry("title", title()));
    lines.add("authors:");
    authors.forEach(author -> lines.add(entry("  - name", author)));
    lines.add(entry("version", "commit " + commit));
    lines.add(entry("abstract", origin));
    // Several licences would mean a choice between them.
    List<String> terms = commonLicences();
    if (terms.size() == 1 && Licences.isSpdx(terms.get(0))) {
      lines.add(entry("license", terms.get(0)));
    } else if (terms.size() == 1 && !Licences.url(terms.get(0)).isEmpty()) {
      lines.add(entry("license-url", terms.get(0)));
    }
    if (networks.values().stream().anyMatch(about -> !about.doi().isEmpty())) {
      lines.add("identifiers:");
    }
    networks.forEach((network, about) -> {
      if (!about.doi().isEmpty()) {
        lines.add("  - type: doi");
        lines.add(entry("    value", about.doi()));
        lines.add(entry("    description", "Network " + network));
      }
    });
    return Optional.of(String.join("\n", lines) + "\n");
  }

  /** A JSON string is a YAML scalar. */
  private static String entry(String key, String value) {
    return key + ": \"" + new String(JsonStringEncoder.getInstance().quoteAsString(value)) + '"';
  }

  /** What a repository will ask for and the configuration lacks, as lines for the user. */
  public List<String> missing() {
    var lacking = new TreeMap<String, List<String>>();
    networks.forEach((network, about) -> {
      var keys = new ArrayList<String>();
      if (about.title().isEmpty()) {
        keys.add("title");
      }
      if (about.institution().isEmpty()) {
        keys.add("institution");
      }
      SortedSet<String> own = licences.get(network);
      if (own == null || own.contains("")) {
        keys.add("licence");
      }
      if (!keys.isEmpty()) {
        lacking.computeIfAbsent(String.join(", ", keys), all -> new ArrayList<>()).add(network);
      }
    });
    var lines = new ArrayList<String>();
    lacking.forEach((keys, ids) -> lines.add(subject(ids) + " no " + keys));
    if (!lines.isEmpty()) {
      lines.add(
          (cff().isEmpty()
                  ? "CITATION.cff needs titles and institutions, and was not written; "
                  : "")
              + "add what is missing under networks.descriptions in the node's configuration, as in"
              + " [{network: ID, title: TEXT, institution: TEXT, licence: CC-BY-4.0}], restart the"
              + " node and export again");
    }
    return lines;
  }

  private static String subject(List<String> ids) {
    if (ids.size() == 1) {
      return "network " + ids.get(0) + " has";
    }
    int more = ids.size() - NAMED_MAX;
    return "networks "
        + String.join(", ", more > 0 ? ids.subList(0, NAMED_MAX) : ids)
        + (more > 0 ? " and " + more + " more have" : " have");
  }
}
