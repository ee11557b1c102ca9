package org.mesohub.storage.scan.filter;

import java.util.List;
import org.mesohub.observation.Named;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Suggestions;

/** Resolves variable names in queries. */
public final class VariableResolver {

  private VariableResolver() {}

  /** As {@link ConditionNames#resolve}. Throws as {@link #resolve} for an unknown name. */
  public static Named resolveInCondition(String name) {
    return ConditionNames.resolve(name).orElseGet(() -> resolve(name));
  }

  /** What a name stands for. Throws {@link InvalidQueryException} with the nearest known names. */
  public static Named resolve(String name) {
    return VariableDictionary.named(name)
        .orElseThrow(() -> new InvalidQueryException(Suggestions.unknownVariable(name, List.of())));
  }
}
