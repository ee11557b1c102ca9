package org.mesohub.observation.station;

import java.util.regex.Pattern;

/** Recognizes the text of a licence, for formats that need an id or a link. */
public final class Licences {
  /** The SPDX ids that data sets have. A text that only resembles one would give a dead link. */
  private static final Pattern SPDX =
      Pattern.compile(
          "CC0-1\\.0|CC-BY(-NC)?(-SA|-ND)?-[34]\\.0|ODbL-1\\.0|ODC-By-1\\.0|PDDL-1\\.0"
              + "|OGL-UK-3\\.0|OGL-Canada-2\\.0|NLOD-[12]\\.0|etalab-2\\.0|MIT|Apache-2\\.0");

  private Licences() {}

  public static boolean isSpdx(String licence) {
    return SPDX.matcher(licence).matches();
  }

  /** Empty unless the licence is a known SPDX id or a URL. */
  public static String url(String licence) {
    if (licence.equals("CC-BY-4.0")) { // the usual link of open weather data
      return "https://creativecommons.org/licenses/by/4.0/";
    }
    if (isSpdx(licence)) {
      return "https://spdx.org/licenses/" + licence + ".html";
    }
    return licence.matches("https?://\\S+") ? licence : "";
  }
}
