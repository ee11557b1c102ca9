package org.mesohub.cli.read;

import java.util.Map;
import java.util.TreeMap;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.option.FormulaGuardOption;
import org.mesohub.cli.option.OutputOption;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.format.profile.Profiles;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.StatusRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists formats. */
@Command(name = "formats", description = "List the file formats that put reads.")
public final class FormatsCommand extends ClientCommand {
  @Mixin FormulaGuardOption guard = new FormulaGuardOption();
  @Mixin OutputOption output = new OutputOption();

  public FormatsCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    var listing = new ListOutput(output.format(console), "name,kind,description");
    Map<String, String> own = ownProfiles();
    Profiles.READERS.forEach((name, about) -> listing.row(name, "built-in", about));
    Map<String, String> shipped = Profiles.SHIPPED.descriptions();
    shipped.keySet().removeAll(own.keySet());
    shipped.forEach((name, about) -> listing.row(name, "profile", about));
    new TreeMap<>(own).forEach((name, about) -> listing.row(name, "own profile", about));
    output.write(console, listing, guard.value());
    return ExitCode.OK;
  }

  private Map<String, String> ownProfiles() {
    try (NodeClient client = connection.connect(console)) {
      return client
          .call(ObservationServiceGrpcClient.Status, StatusRequest.getDefaultInstance())
          .getProfilesMap();
    } catch (CallException e) {
      console.message("warning: the node's own profiles are not listed: " + e.getMessage());
      return Map.of();
    }
  }
}
