package org.mesohub.cli.admin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.MemberFolder;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.ConfigOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.node.recovery.offline.Renumbering;
import org.mesohub.proto.internal.v1.ListedMember;
import org.mesohub.storage.catalog.Rosters;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Roster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The {@code node renumber} command. */
@Command(
    name = "renumber",
    mixinStandardHelpOptions = true,
    description = "Change members' hosts offline. Run the same line on each stopped member.")
final class RenumberCommand implements Callable<Integer> {
  @ParentCommand @Nullable NodeCommand parent;

  @Mixin ConfigOptions config = new ConfigOptions();

  @Parameters(paramLabel = "ID=HOST", description = "New hosts (default: from cluster.members).")
  Map<String, String> hosts = new LinkedHashMap<>();

  @Override
  public Integer call() throws IOException {
    try {
      renumber(config.read());
      return ExitCode.OK;
    } catch (IllegalArgumentException e) {
      throw CliException.usage("cannot renumber: " + e.getMessage());
    } catch (IllegalStateException e) {
      throw new CliException(ExitCode.UNAVAILABLE, "cannot renumber: " + e.getMessage());
    }
  }

  private void renumber(NodeConfig settings) throws IOException {
    Console console = Objects.requireNonNull(parent).console;
    Path folder = settings.data();
    boolean invited = new MemberFolder(folder).read() != null;
    List<ListedMember> changes = changes(invited ? null : settings.cluster().members());
    Roster roster = Renumbering.apply(folder, changes);
    roster.all().forEach(m -> console.line(m.id() + " " + m.host() + " " + m.publicAddress()));
    changes.stream()
        .map(ListedMember::getId)
        .filter(id -> roster.member(id).isEmpty())
        .forEach(id -> console.message("warning: this folder knows no member " + id));
    console.message(
        "repeat this on every member, then start them; if only this invited member has moved, run 'mesohub node add DATA --node OTHER' instead. Where cluster.members, listen or certificates were set up by hand, they need the new hosts too");
  }

  private List<ListedMember> changes(@Nullable Members configured) {
    if (hosts.isEmpty() && configured != null) {
      return configured.all().stream()
          .map(m -> Rosters.toProto(m, false).toBuilder().clearNumber().clearContact().build())
          .toList();
    }
    if (hosts.isEmpty() || hosts.values().stream().anyMatch(host -> host.matches("|[^:]*:[^:]*"))) {
      throw CliException.usage(
          "expected ID=HOST pairs without ports, or --config with cluster.members");
    }
    return hosts.entrySet().stream()
        .map(
            pair -> ListedMember.newBuilder().setId(pair.getKey()).setHost(pair.getValue()).build())
        .toList();
  }
}
