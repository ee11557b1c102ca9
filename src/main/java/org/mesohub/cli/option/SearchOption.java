package org.mesohub.cli.option;

import picocli.CommandLine.Option;

/** The option that finds stations by words. */
public final class SearchOption {
  @Option(
      names = {"--search", "--name"},
      paramLabel = "TEXT",
      description = "Only stations that have each of these words in their ids, name or network.")
  public String words = "";
}
