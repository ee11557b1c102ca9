package org.mesohub.station;

import org.mesohub.Internal;

/**
 * What the configuration says about a network. A text is empty where it says nothing.
 *
 * @param contact a mail address, a URL or a name
 * @param licence that of rows whose put names none
 * @param citation how the network asks to be cited
 * @param doi without a resolver: {@code 10.5281/zenodo.1234}
 */
@Internal(shared = true)
public record NetworkDescription(
    String title, String institution, String contact, String licence, String citation, String doi) {
  public static final NetworkDescription NONE = new NetworkDescription("", "", "", "", "", "");

  public NetworkDescription withLicence(String other) {
    return new NetworkDescription(title, institution, contact, other, citation, doi);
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
