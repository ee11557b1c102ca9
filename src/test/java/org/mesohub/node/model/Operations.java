package org.mesohub.node.model;

import java.util.List;
import java.util.stream.Stream;

/** The table of operations. */
final class Operations {
  /** What an organisation does with its own cluster. */
  static final List<Operation> INTERNAL =
      List.of(
          Operation.onData(
              "put",
              6,
              draw -> draw.anyId("id") + draw.span() + draw.oneOf("coordinates", "yes", "no"),
              RowOperations::put),
          Operation.onData(
              "correct",
              6,
              draw ->
                  draw.id() + draw.span() + draw.oneOf("of", "temperature", "temperature", "wind"),
              RowOperations::correct),
          Operation.onData("delete", 2, draw -> draw.id() + draw.period(), RowOperations::delete),
          Operation.onData("purge", 1, draw -> draw.id() + draw.span(), RowOperations::purge),
          Operation.onData("revert", 4, Draw::write, RowOperations::revert),
          Operation.onData("list", 2, draw -> draw.anyId("id"), RecordOperations::list),
          Operation.onData(
              "list-period", 1, draw -> draw.id() + draw.span(), RecordOperations::listPeriod),
          Operation.onData("set", 1, Draw::id, RecordOperations::set),
          Operation.onData("move", 2, draw -> draw.id() + draw.from(), RecordOperations::move),
          Operation.onData("retire", 1, draw -> draw.id() + draw.from(), RecordOperations::retire),
          Operation.onData("remove", 1, Draw::id, RecordOperations::remove),
          Operation.onData("rename", 4, draw -> draw.id() + draw.anyId("as"), IdOperations::rename),
          Operation.onData("join", 4, draw -> draw.id() + draw.knownId("as"), IdOperations::join),
          Operation.onData("release", 4, draw -> draw.id() + draw.from(), IdOperations::release),
          Operation.onData(
              "flag",
              3,
              draw ->
                  draw.id()
                      + draw.period()
                      + draw.oneOf("of", "all", "temperature", "speed", "gauge")
                      + draw.oneOf("as", "bad", "bad", "bad", "suspect", "good"),
              RuleOperations::flag),
          Operation.onData(
              "adjust",
              4,
              draw ->
                  draw.id()
                      + draw.period()
                      + draw.oneOf("of", "temperature", "humidity", "speed", "direction", "gauge"),
              RuleOperations::adjust),
          Operation.onData(
              "adjust-twice",
              1,
              draw ->
                  draw.id() + draw.period() + " of=temperature" + draw.oneOf("at", "peer", "copy"),
              RuleOperations::adjustTwice),
          Operation.onData("drift", 2, draw -> draw.id() + draw.span(), RuleOperations::drift),
          Operation.onData(
              "estimate", 3, draw -> draw.id() + draw.span(), RuleOperations::estimate),
          Operation.onData("put-back", 4, draw -> draw.id() + draw.span(), RuleOperations::putBack),
          Operation.onData(
              "withdraw",
              3,
              draw -> draw.edit() + draw.oneOf("by", "id", "commit"),
              Edits::withdraw),
          new Operation("compact", 2, Draw::store, ClusterOperations::compact),
          new Operation("restart", 1, Draw::store, ClusterOperations::restart),
          new Operation("relink", 1, draw -> "", ClusterOperations::relink),
          new Operation("restore", 1, draw -> "", ClusterOperations::restore),
          new Operation(
              "ask",
              0,
              draw -> draw.id() + draw.span() + draw.oneOf("copy", "local", "auto"),
              (step, world) -> clusters -> Questions.ask(step, world, clusters)),
          new Operation(
              "await-alerts",
              0,
              draw -> "",
              (step, world) -> clusters -> FrostAlert.await(world, clusters)));

  /** What happens between the organisations. */
  static final List<Operation> MUTUAL =
      List.of(
          new Operation("share", 16, Draw::share, ShareOperations::share),
          new Operation("unshare", 6, Draw::share, ShareOperations::unshare),
          new Operation("copy", 8, Draw::share, ShareOperations::copy),
          new Operation("stop-copy", 8, Draw::share, ShareOperations::stopCopy),
          new Operation(
              "rename-network",
              4,
              draw -> draw.oneOf("network", "11", "11", "12"),
              ShareOperations::renameNetwork),
          new Operation(
              "stop", 3, draw -> draw.oneOf("at", "owner", "partner"), ClusterOperations::stop),
          new Operation("restart-survivor", 0, draw -> "", ClusterOperations::restartSurvivor),
          new Operation("start", 0, draw -> "", ClusterOperations::start));

  static final List<Operation> ALL = Stream.concat(INTERNAL.stream(), MUTUAL.stream()).toList();

  private Operations() {}

  static Operation named(String name) {
    return ALL.stream()
        .filter(operation -> operation.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no operation " + name));
  }
}
