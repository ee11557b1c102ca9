package org.mesohub.cli.admin;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.OptionGuard;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.Timestamps;
import org.mesohub.proto.v1.IssuedSecret;
import org.mesohub.proto.v1.ListTokensRequest;
import org.mesohub.proto.v1.RevokeTokenRequest;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import org.mesohub.proto.v1.TokenInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages the tokens in the replicated log. */
@Internal
@Command(
    name = "token",
    description = "Create, list and revoke tokens at runtime, for all members.",
    synopsisSubcommandLabel = "(create | list | revoke)")
public record TokenCommand(Console console) implements Runnable {
  @Override
  public void run() {
    throw CliException.usage("missing subcommand; see: mesohub token --help");
  }

  @Command(
      name = "create",
      mixinStandardHelpOptions = true,
      description =
          "Print a new token. The first needs the right admin, and ends access without one.")
  int create(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "PRINCIPAL", description = "Name of its holder.") String principal,
      @Option(
              names = "--rights",
              required = true,
              paramLabel = "RIGHT",
              split = ",",
              description = "Any of read, put, delete, curate, admin and peer.")
          List<String> rights,
      @Option(
              names = "--network",
              paramLabel = "NAME",
              split = ",",
              description = "Limit it to these networks (default: all).")
          @Nullable List<String> networks,
      @Option(
              names = "--group",
              paramLabel = "NAME=VALUE",
              description =
                  "Limit it to reading the stations with an attribute, as an outside reader. Repeatable.")
          @Nullable List<String> groups,
      @Option(
              names = "--expires",
              paramLabel = "TIME",
              description =
                  "When it ends: a duration such as 180d, or a time such as 2027-11-01, in UTC unless it has an offset (default: never).")
          @Nullable String expires) {
    if (networks != null && networks.isEmpty()) {
      throw CliException.usage("--network names no network; omit it to allow all");
    }
    var request = TokenInfo.newBuilder().setPrincipal(principal).addAllRights(rights);
    request.addAllNetworks(networks == null ? List.of() : networks);
    request.addAllGroups(groups == null ? List.of() : groups);
    if (expires != null) {
      String time = TimeExpression.duration(expires).isPresent() ? "now+" + expires : expires;
      // 0 would mean never.
      request.setExpiresUs(
          Math.max(1, TimeArgument.bound("--expires", time, SelectionOptions.nowMicros())));
    }
    if (groups != null || expires != null) {
      request.addRights(OptionGuard.LIMITS);
    }
    try (NodeClient client = connection.connect(console)) {
      IssuedSecret issued = client.change(SettingsServiceGrpcClient.CreateToken, request.build());
      console.line(issued.getToken());
      issued.getText().lines().forEach(console::message);
      return ExitCode.OK;
    }
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "List the stored tokens and those in the leader's file, without their secrets.")
  int list(
      @Mixin ConnectionOptions connection,
      @Mixin OutputOption output,
      @Mixin FormulaGuardOption guard) {
    var list =
        new ListOutput(
            output.format(console),
            "id,principal,rights,networks,source,created:time,created_by,groups,expires:time");
    try (NodeClient client = connection.connect(console)) {
      var request = ListTokensRequest.getDefaultInstance();
      for (TokenInfo token :
          client.call(SettingsServiceGrpcClient.ListTokens, request).getTokensList()) {
        Instant created = Instant.ofEpochSecond(token.getCreatedUs() / 1_000_000);
        list.row(
            token.getId(),
            token.getPrincipal(),
            token.getRightsCount() == 0 ? "(suspended)" : String.join(" ", token.getRightsList()),
            String.join(" ", token.getNetworksList()),
            token.getConfigured() ? "file" : "stored",
            token.getConfigured() ? "" : created.toString(),
            token.getCreatedBy(),
            String.join(", ", token.getGroupsList()),
            token.getExpiresUs() == 0 ? "" : Timestamps.format(token.getExpiresUs()));
      }
    }
    output.write(console, list, guard.value());
    return ExitCode.OK;
  }

  @Command(
      name = "revoke",
      mixinStandardHelpOptions = true,
      description = "Revoke stored tokens, and end their open requests.")
  int revoke(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "ID|PRINCIPAL", description = "One token, or all of a principal.")
          String name) {
    if (name.startsWith(StoredAccess.SECRET_PREFIX)) { // it would reach the audit log
      throw CliException.usage(
          "that is a secret: give its id or principal; see mesohub token list");
    }
    var request = RevokeTokenRequest.newBuilder().setName(name).build();
    return SettingChanges.run(console, connection, SettingsServiceGrpcClient.RevokeToken, request);
  }
}
