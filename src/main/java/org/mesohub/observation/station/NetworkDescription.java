package org.mesohub.observation.station;

/**
 * What the configuration says about a network. A text is empty where it says nothing.
 *
 * @param contact a mail address, a URL or a name
 * @param licence that of rows whose put names none
 * @param citation how the network asks to be cited
 * @param doi without a resolver: {@code 10.5281/zenodo.1234}
 * @param peer the cluster that has described it; empty for this one
 */
public record NetworkDescription(
    String title,
    String institution,
    String contact,
    String licence,
    String citation,
    String doi,
    String peer) {
  public static final NetworkDescription NONE = new NetworkDescription("", "", "", "", "", "");

  public static final int LINE_CHARS_MAX = 256;
  public static final int CITATION_CHARS_MAX = 2_000;
  public static final String DOI_FORM = "10\\.[0-9]{4,9}(\\.[0-9]+)?/[!-~]{1,200}";

  public NetworkDescription(
      String title,
      String institution,
      String contact,
      String licence,
      String citation,
      String doi) {
    this(title, institution, contact, licence, citation, doi, "");
  }

  public NetworkDescription withLicence(String other) {
    return new NetworkDescription(title, institution, contact, other, citation, doi, peer);
  }

  /** A peer's description, reduced to what a configuration file could say. */
  public NetworkDescription from(String cluster) {
    return new NetworkDescription(
        line(title, LINE_CHARS_MAX),
        line(institution, LINE_CHARS_MAX),
        line(contact, LINE_CHARS_MAX),
        line(licence, LINE_CHARS_MAX),
        line(citation, CITATION_CHARS_MAX),
        doi.matches(DOI_FORM) ? doi : "",
        cluster);
  }

  private static String line(String text, int charsMax) {
    return text.substring(0, Math.min(text.length(), charsMax))
        .replaceAll("[\\s\\p{Cc}\\p{Cs}]+", " ")
        .strip();
  }

  /** The contact if it is a mail address, else empty. */
  public String contactMail() {
    return contact.matches("[^\\s@:<>]+@[^\\s@<>]+") ? contact : "";
  }

  /** The contact if it is a web address, else empty. */
  public String contactUrl() {
    return contact.matches("https?://\\S+") ? contact : "";
  }

  /** The address that resolves the DOI; empty without one. */
  public String doiUrl() {
    return doi.isEmpty() ? "" : "https://doi.org/" + doi;
  }
}
