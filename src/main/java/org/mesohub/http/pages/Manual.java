package org.mesohub.http.pages;

import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.AttributeProvider;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;
import org.jspecify.annotations.Nullable;
import org.mesohub.Resources;

/** The user's part of the manual, which the build copies from {@code docs} into the jar. */
final class Manual {
  /** The page at {@code /help}. */
  static final String FIRST = "guides/browser";

  private static final String FOLDER = "/org/mesohub/manual/";
  private static final Pattern NAME = Pattern.compile("([a-z]+/)?[A-Za-z0-9-]+(\\.png)?");
  private static final List<Extension> EXTENSIONS =
      List.of(TablesExtension.create(), HeadingAnchorExtension.create());

  private Manual() {}

  /**
   * The resource of a page or picture; null if there is none.
   *
   * @param name such as {@code guides/alerts} or {@code images/plot.png}
   */
  static @Nullable String resource(String name) {
    String resource = FOLDER + name + (name.endsWith(".png") ? "" : ".md");
    return NAME.matcher(name).matches() && Manual.class.getResource(resource) != null
        ? resource
        : null;
  }

  /** Renders a page. Its links are relative, so that it also works below a proxy's prefix. */
  static String html(String name) {
    String markdown = Resources.text(Manual.class, FOLDER + name + ".md");
    Node page = Parser.builder().extensions(EXTENSIONS).build().parse(markdown);
    if (page.getFirstChild() instanceof HtmlBlock comment) {
      comment.unlink(); // a generated page has it before its title
    }
    AttributeProvider attributes =
        (node, tag, values) -> {
          values.computeIfPresent("href", (key, href) -> link(name, href));
          if (tag.equals("pre") || tag.equals("table")) {
            values.put("tabindex", "0"); // they scroll, also by keyboard
          }
        };
    HtmlRenderer renderer =
        HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .attributeProviderFactory(context -> attributes)
            .build();
    return Resources.text(Manual.class, "help.html")
        .replace("$ROOT", name.contains("/") ? "../../" : "../")
        .replace("$TITLE", TextContentRenderer.builder().build().render(page.getFirstChild()))
        .replace("$BODY", renderer.render(page));
  }

  /** The served form of a link; null if it leads to a file that only the sources have. */
  private static @Nullable String link(String page, String href) {
    if (href.startsWith("#") || href.contains(":")) {
      return href;
    }
    String served = href.replaceFirst("\\.md(?=#|$)", "");
    return resource(URI.create(page).resolve(served).getPath()) == null ? null : served;
  }
}
