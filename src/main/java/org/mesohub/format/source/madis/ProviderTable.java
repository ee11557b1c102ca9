package org.mesohub.format.source.madis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.binary.netcdf.Header.Type;
import org.mesohub.observation.Column;

/**
 * MADIS' provider-subprovider table (PST): for each provider, the period of its precipitation and
 * the kind of its radiation. A provider may delegate to the entries of its subproviders.
 */
final class ProviderTable {
  /** Result: the table does not describe the record. */
  static final int UNLISTED = -1;

  private static final String COUNT = "numPST";
  private static final String NAME = "namePST";
  private static final String TYPE = "typePST";
  private static final String DELEGATES = "code3PST";

  /** The netCDF variables that make up the table. */
  static final List<String> VARIABLES =
      List.of(
          COUNT,
          NAME,
          TYPE,
          DELEGATES,
          ProviderCodes.PRECIPITATION.table,
          ProviderCodes.RADIATION.table);

  private static final int ENTRIES_MAX = 1 << 15;

  private static final FixedVariable ABSENT =
      new FixedVariable(Type.SHORT, 0, Map.of(), new byte[0]);

  private final Map<String, FixedVariable> variables;
  private final Map<String, Integer> providers = new HashMap<>();

  /** By name, and by the provider that precedes them and name, as names may repeat. */
  private final Map<List<String>, Integer> subproviders = new HashMap<>();

  /**
   * @param variables those of {@link #VARIABLES} that the file has
   */
  ProviderTable(Map<String, FixedVariable> variables) {
    this.variables = variables;
    FixedVariable names = variable(NAME);
    int stated = variable(COUNT).number(0);
    int entries = Math.min(names.entries(), stated > 0 ? stated : ENTRIES_MAX);
    String provider = "";
    for (int entry = 0; entry < Math.min(entries, ENTRIES_MAX); entry++) {
      String name = names.text(entry);
      if (name.isEmpty()) {
        continue;
      }
      if (variable(TYPE).text(entry).equals("S")) {
        subproviders.putIfAbsent(List.of(provider, name), entry);
        subproviders.putIfAbsent(List.of(name), entry);
      } else {
        provider = name;
        providers.putIfAbsent(name, entry);
      }
    }
  }

  /** The entry that describes the records of a provider and subprovider, or {@link #UNLISTED}. */
  int entry(String provider, String subprovider) {
    int own = providers.getOrDefault(provider, UNLISTED);
    if (own == UNLISTED || variable(DELEGATES).number(own) != 1) {
      return own;
    }
    return subproviders.getOrDefault(
        List.of(provider, subprovider), subproviders.getOrDefault(List.of(subprovider), UNLISTED));
  }

  /** The code of an entry; 0 stands for "not defined". */
  int code(ProviderCodes codes, int entry) {
    int code = entry == UNLISTED ? 0 : variable(codes.table).number(entry);
    return code == -Short.MAX_VALUE ? 0 : code; // the fill value
  }

  /** The column of values with a code; null if the code is not understood. */
  @Nullable Column column(ProviderCodes codes, int code, Column plain) {
    return code == 0 ? plain : codes.column(plain, code, variable(codes.table).attributes());
  }

  private FixedVariable variable(String name) {
    return variables.getOrDefault(name, ABSENT);
  }
}
