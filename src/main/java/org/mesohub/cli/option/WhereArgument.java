package org.mesohub.cli.option;

import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.Column;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.storage.scan.Conditions;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.WhereParser;
import org.mesohub.storage.scan.derived.Derived;

/**
 * Conditions as typed: {@code TMPF>80}, {@code air_temperature <= 0 Cel}, {@code DRCT in (90,180)}.
 */
public final class WhereArgument {
  private WhereArgument() {}

  /**
   * Throws {@link CliException} if it is not a condition. The node decides the unit of bare
   * numbers.
   */
  public static Condition parse(String text) {
    try {
      var condition = WhereParser.parse(text);
      return Condition.newBuilder()
          .setVariable(condition.variable())
          .setOp(Condition.Op.valueOf(condition.op().name()))
          .addAllValues(condition.values())
          .setUnit(condition.unit())
          .build();
    } catch (InvalidQueryException e) {
      throw CliException.usage("--where: " + e.getMessage());
    }
  }

  /**
   * Checks the conditions of a query before it is sent, and returns notes on those that need {@code
   * --derive}. The columns come from a read of their own, because a count, an empty result or one
   * of other variables does not have them.
   *
   * @param query with conditions from {@link #parse}; its variables and limit do not matter
   * @throws CliException for a name that no column has
   */
  public static List<String> check(Console console, NodeClient client, QueryRequest query) {
    QueryRequest.Builder probe = query.toBuilder().clearCountOnly().clearVariables();
    probe.getSelectionBuilder().clearWhere();

    var tested = new LinkedHashSet<String>();
    for (Condition message : query.getSelection().getWhereList()) {
      var condition =
          new org.mesohub.storage.scan.Condition(
              message.getVariable(),
              org.mesohub.storage.scan.Condition.Op.valueOf(message.getOp().name()),
              message.getValuesList(),
              message.getUnit());

      if (Conditions.isOwn(condition)) {
        probe.getSelectionBuilder().addWhere(message);
      }

      if (!query.getDerive()) {
        Derived.testedBy(condition).ifPresent(derived -> tested.add(derived.variable()));
      }
    }
    if (tested.isEmpty() && probe.getSelection().getWhereCount() == 0) {
      return List.of();
    }
    List<Column> columns =
        columns(client, probe.addAllVariables(tested.isEmpty() ? Query.KEYS_ONLY : tested));
    if (columns == null) {
      return List.of();
    }
    columns.forEach(column -> tested.remove(column.variable()));
    return tested.stream()
        .map(variable -> "--where: " + variable + " is not stored here; --derive computes it")
        .toList();
  }

  /** Null after a failure that the query itself will report. */
  private static @Nullable List<Column> columns(NodeClient client, QueryRequest.Builder probe) {
    try (var result = QueryResultReader.query(client, probe.setLimit(1).build())) {
      return result.columns();
    } catch (CallException e) {
      if (Noticed.has(e, ReadCode.UNKNOWN_VARIABLE)) {
        throw CliException.usage("--where: " + e.getMessage());
      }
      return null;
    }
  }
}
