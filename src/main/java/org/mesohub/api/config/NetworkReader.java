package org.mesohub.api.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.mesohub.observation.station.NetworkDescription;

/** Reads and renders the section {@code networks}. */
final class NetworkReader {
  private static final ValueSyntax<String> NAME = ValueSyntax.text(256);
  private static final ValueSyntax<String> LINE = line(NetworkDescription.LINE_CHARS_MAX);
  private static final ValueSyntax<String> CITATION = line(NetworkDescription.CITATION_CHARS_MAX);
  private static final ValueSyntax<String> DOI =
      new ValueSyntax<>(
          "a DOI such as 10.5281/zenodo.1234",
          text ->
              Optional.of(text.replaceFirst("(?i)^(doi:|https?://(dx\\.)?doi\\.org/)", ""))
                  .filter(doi -> doi.matches(NetworkDescription.DOI_FORM)));

  private NetworkReader() {}

  /** Text whose line breaks, as those of a YAML block, become spaces. */
  private static ValueSyntax<String> line(int charsMax) {
    ValueSyntax<String> text = ValueSyntax.text(charsMax);
    return new ValueSyntax<>(
        text.expected(),
        written -> text.parse().apply(written.replaceAll("[\\s\\p{Cc}]+", " ").strip()));
  }

  static NodeConfig.Networks read(Section section) {
    String defaultNetwork = section.optional("default", ValueSyntax.ID);
    Map<String, String> aliases = section.map("aliases", NAME, ValueSyntax.NETWORK);
    aliases.values().stream()
        .filter(aliases::containsKey)
        .distinct()
        .forEach(id ->
            section.problem(
                "aliases", "'" + id + "' is an alias and an id; expected ids on the right"));

    Map<String, String> licences = section.map("licences", ValueSyntax.ID, NAME);
    Map<String, NetworkDescription> descriptions = new LinkedHashMap<>();
    for (Section item : section.sections("descriptions")) {
      String network = item.value("network", "", ValueSyntax.NETWORK);
      NetworkDescription description = description(item);
      String licence = description.licence();
      if (!item.has("network")) {
        item.problem("network", "absent; expected the id of the network that is described");
      } else if (aliases.containsKey(network)) {
        item.problem("network", "an alias; expected its id, '" + aliases.get(network) + "'");
      } else if (descriptions.put(network, description) != null && !network.isEmpty()) {
        item.problem("network", "'" + network + "' is described twice; keep one description");
      } else if (!licence.isEmpty()
          && !licences.computeIfAbsent(network, id -> licence).equals(licence)) {
        item.problem(
            "licence", "networks.licences says '" + licences.get(network) + "'; keep one of them");
      }
      item.end();
    }
    section.end();
    return new NodeConfig.Networks(defaultNetwork, aliases, licences, descriptions);
  }

  private static NetworkDescription description(Section item) {
    return new NetworkDescription(
        item.value("title", "", LINE),
        item.value("institution", "", LINE),
        item.value("contact", "", LINE),
        item.value("licence", "", LINE),
        item.value("citation", "", CITATION),
        item.value("doi", "", DOI));
  }

  /** Licences are shown in one place, under {@code licences}. */
  static void render(StringBuilder out, NodeConfig.Networks networks) {
    out.append("networks:\n");
    String fallback = EffectiveConfig.quotedOr(networks.defaultNetwork(), "# the format's default");
    EffectiveConfig.line(out, 1, "default", fallback);
    EffectiveConfig.map(out, 1, "aliases", networks.aliases());
    EffectiveConfig.map(out, 1, "licences", networks.licences());
    var described = new LinkedHashMap<>(networks.descriptions());
    described.values().removeIf(one -> one.withLicence("").equals(NetworkDescription.NONE));
    out.append("  descriptions:").append(described.isEmpty() ? " []\n" : "\n");
    described.forEach((network, description) -> {
      EffectiveConfig.line(out, 2, "- network", EffectiveConfig.quoted(network));
      EffectiveConfig.stated(out, 3, "title", description.title());
      EffectiveConfig.stated(out, 3, "institution", description.institution());
      EffectiveConfig.stated(out, 3, "contact", description.contact());
      EffectiveConfig.stated(out, 3, "citation", description.citation());
      EffectiveConfig.stated(out, 3, "doi", description.doi());
    });
  }
}
