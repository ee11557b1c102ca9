package org.mesohub.http.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.Resources;

class ManualTest {
  @Test
  void everyLinkAndPictureIsServed() {
    Map<String, String> pages = new HashMap<>(Map.of("README", Manual.html("README")));
    var unread = new ArrayDeque<>(pages.keySet());
    while (!unread.isEmpty()) {
      String name = unread.remove();
      String html = pages.get(name);
      for (String link : groups(" (?:href|src)=\"([^\":]+)\"", html.split("<main", 2)[1])) {
        URI target = URI.create(name).resolve(link);
        String path = target.getPath();
        assertThat(Manual.resource(path)).as("%s in %s", link, name).isNotNull();
        if (!path.endsWith(".png") && !pages.containsKey(path)) {
          pages.put(path, Manual.html(path));
          unread.add(path);
        }
        if (target.getFragment() != null) {
          assertThat(sections(pages.get(path)))
              .as("%s in %s", link, name)
              .contains(target.getFragment());
        }
      }
    }
    assertThat(pages).containsKeys(Manual.FIRST, "reference/variables", "operations/security");
  }

  @Test
  void everyPageHasASectionInTheGuide() {
    List<String> pages =
        groups("<main id=\"(\\w+)-page\"", Resources.text(Manual.class, "index.html"));
    assertThat(pages).contains("map").isSubsetOf(sections(Manual.html(Manual.FIRST)));
  }

  @Test
  void aGeneratedPageHasItsHeadingAsTitle() {
    assertThat(Manual.html("reference/heap"))
        .contains("<title>Shares of the heap")
        .doesNotContain("<!-- generated");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "guides", "guides/none", "../manual/README", "guides/../README"})
  void otherNamesAreNotServed(String name) {
    assertThat(Manual.resource(name)).isNull();
  }

  private static List<String> sections(String html) {
    return groups("<h\\d id=\"([^\"]+)\"", html);
  }

  private static List<String> groups(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
