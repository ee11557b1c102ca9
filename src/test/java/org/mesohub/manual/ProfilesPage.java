package org.mesohub.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.mesohub.format.profile.Profile;
import org.mesohub.format.profile.Profiles;

/** The formats that {@code mesohub formats} lists. */
final class ProfilesPage {
  private static final String FOLDER = "src/main/resources/org/mesohub/format/profile";

  private ProfilesPage() {}

  static String text() throws IOException {
    Map<String, String> links = links();
    return """
    # Formats and profiles

    `mesohub put` recognizes these formats, and `--format NAME` selects one. `mesohub formats` also lists a node's own profiles.

    ## Built-in readers

    %s
    ## Profiles

    A profile is a named [mapping](../formats/mappings.md). Its file has the columns and units that it reads, and the provider's details.

    %s\
    """
        .formatted(
            Markdown.table(
                "name, description",
                Profiles.READERS.entrySet().stream()
                    .map(one -> List.of(Markdown.code(one.getKey()), one.getValue()))),
            Markdown.table(
                "name, description, file",
                new TreeMap<>(Profiles.SHIPPED.descriptions())
                    .entrySet().stream()
                        .map(one ->
                            List.of(
                                Markdown.code(one.getKey()),
                                one.getValue().replace("*", "\\*"),
                                links.get(one.getKey())))));
  }

  /** By the name of a profile, a link to its file. */
  private static Map<String, String> links() throws IOException {
    Map<String, String> links = new HashMap<>();
    try (Stream<Path> files = Files.list(Path.of(FOLDER))) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (Profiles.isProfileFile(name)) {
          for (Profile profile : Profile.parse(name.replace(".map", ""), Files.readString(file))) {
            links.put(profile.name(), "[%s](../../%s/%s)".formatted(name, FOLDER, name));
          }
        }
      }
    }
    return links;
  }
}
