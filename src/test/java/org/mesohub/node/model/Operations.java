package org.mesohub.node.model;

import java.util.List;

/** The table of operations. */
final class Operations {
  static final List<Operation> ALL =
      List.of(
          new Operation(
              "put",
              6,
              draw -> draw.anyId("id") + draw.span() + draw.oneOf("coordinates", "yes", "no"),
              RowOperations::put),
          new Operation(
              "correct",
              6,
              draw ->
                  draw.id() + draw.span() + draw.oneOf("of", "temperature", "temperature", "wind"),
              RowOperations::correct),
          new Operation("delete", 2, draw -> draw.id() + draw.period(), RowOperations::delete),
          new Operation("purge", 1, draw -> draw.id() + draw.span(), RowOperations::purge),
          new Operation("revert", 4, Draw::write, RowOperations::revert),
          new Operation("list", 2, draw -> draw.anyId("id"), RecordOperations::list),
          new Operation(
              "list-period", 1, draw -> draw.id() + draw.span(), RecordOperations::listPeriod),
          new Operation("set", 1, Draw::id, RecordOperations::set),
          new Operation("move", 2, draw -> draw.id() + draw.from(), RecordOperations::move),
          new Operation("retire", 1, draw -> draw.id() + draw.from(), RecordOperations::retire),
          new Operation("remove", 1, Draw::id, RecordOperations::remove),
          new Operation("rename", 4, draw -> draw.id() + draw.anyId("as"), IdOperations::rename),
          new Operation("join", 4, draw -> draw.id() + draw.knownId("as"), IdOperations::join),
          new Operation("release", 4, draw -> draw.id() + draw.from(), IdOperations::release),
          new Operation(
              "flag",
              3,
              draw ->
                  draw.id()
                      + draw.period()
                      + draw.oneOf("of", "all", "temperature", "speed", "gauge")
                      + draw.oneOf("as", "bad", "bad", "bad", "suspect", "good"),
              RuleOperations::flag),
          new Operation(
              "adjust",
              4,
              draw ->
                  draw.id()
                      + draw.period()
                      + draw.oneOf("of", "temperature", "humidity", "speed", "direction", "gauge"),
              RuleOperations::adjust),
          new Operation(
              "adjust-twice",
              1,
              draw ->
                  draw.id() + draw.period() + " of=temperature" + draw.oneOf("at", "peer", "copy"),
              RuleOperations::adjustTwice),
          new Operation("put-back", 4, draw -> draw.id() + draw.span(), RuleOperations::putBack),
          new Operation(
              "withdraw",
              3,
              draw -> draw.edit() + draw.oneOf("by", "id", "commit"),
              Edits::withdraw),
          new Operation(
              "compact",
              2,
              draw -> draw.oneOf("at", "owner", "copy"),
              (step, oracle) -> clusters -> clusters.compact(step.text("at"))),
          new Operation(
              "restart",
              1,
              draw -> draw.oneOf("at", "owner", "copy"),
              (step, oracle) -> clusters -> clusters.restart(step.text("at"))),
          new Operation("relink", 1, draw -> "", (step, oracle) -> Clusters::relink),
          new Operation("restore", 1, draw -> "", (step, oracle) -> Clusters::restore),
          new Operation(
              "ask",
              0,
              draw -> draw.id() + draw.span() + draw.oneOf("copy", "local", "auto"),
              (step, oracle) -> clusters -> Questions.ask(step, oracle, clusters)),
          new Operation(
              "await-alerts",
              0,
              draw -> "",
              (step, oracle) -> clusters -> FrostAlert.await(oracle, clusters)));

  private Operations() {}

  static Operation named(String name) {
    return ALL.stream()
        .filter(operation -> operation.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no operation " + name));
  }
}
