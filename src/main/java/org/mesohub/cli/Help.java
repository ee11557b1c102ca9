package org.mesohub.cli;

import picocli.CommandLine;

/** Texts shared by the help pages. */
final class Help {
  static final String[] FOOTER = {
    "",
    "Exit codes:",
    "    0  success",
    "    1  partial: rows rejected (--strict), some files failed or were not written",
    "    2  usage or configuration error; nothing was attempted",
    "    3  the node or URL is unreachable or unavailable; nothing was changed",
    "    4  request failed or rejected (invalid, permission denied, token conflict)",
    "    5  outcome unknown: repeat with the same --client and --sequence",
    "  130  interrupted",
    "",
    "MESOHUB_NODE, MESOHUB_TOKEN and MESOHUB_CA set the defaults of --node, --token and --ca."
  };

  private Help() {}

  /** From the jar's manifest. */
  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Help.class.getPackage().getImplementationVersion();
      return new String[] {"mesohub " + (version == null ? "(built from source)" : version)};
    }
  }
}
