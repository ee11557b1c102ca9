package org.mesohub.observation;

import java.util.Map;

/** Units as people write them. */
public final class UnitSymbols {
  /** UCUM codes that differ from the everyday symbol. */
  public static final Map<String, String> SYMBOLS =
      Map.ofEntries(
          Map.entry("Cel", "°C"),
          Map.entry("[degF]", "°F"),
          Map.entry("deg", "°"),
          Map.entry("[kn_i]", "kt"),
          Map.entry("[mi_i]/h", "mph"),
          Map.entry("[in_i]/h", "in/h"),
          Map.entry("[in_i'Hg]", "inHg"),
          Map.entry("mm[Hg]", "mmHg"),
          Map.entry("[in_i]", "in"),
          Map.entry("[ft_i]", "ft"),
          Map.entry("[mi_i]", "mi"));

  private UnitSymbols() {}

  public static String of(String code) {
    return SYMBOLS.getOrDefault(code, code);
  }
}
