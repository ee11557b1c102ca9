package org.mesohub.grpc.wire;

import java.util.List;
import org.mesohub.Internal;
import org.mesohub.format.ColumnText;
import org.mesohub.format.TargetChoices;
import org.mesohub.proto.v1.Preview;

/** The variables and units that a form offers for a column. */
@Internal
public final class VariableChoices {
  private VariableChoices() {}

  public static List<Preview.Variable> all() {
    return ColumnText.choices().stream()
        .map(variable ->
            Preview.Variable.newBuilder()
                .setId(variable.id())
                .setKindValue(variable.kind().ordinal())
                .addAllUnits(TargetChoices.units(variable))
                .build())
        .toList();
  }
}
