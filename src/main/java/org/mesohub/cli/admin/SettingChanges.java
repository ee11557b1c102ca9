package org.mesohub.cli.admin;

import io.vertx.grpc.common.ServiceMethod;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.proto.v1.SettingChange;

/** Runs the commands that change one replicated setting. */
final class SettingChanges {
  private SettingChanges() {}

  /** Makes the call, prints its result and returns the exit code. */
  static <Q> int run(
      Console console,
      ConnectionOptions connection,
      ServiceMethod<SettingChange, Q> method,
      Q request) {
    try (NodeClient client = connection.connect(console)) {
      console.line(client.change(method, request).getText());
      return ExitCode.OK;
    }
  }
}
