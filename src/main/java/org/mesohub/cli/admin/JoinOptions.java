package org.mesohub.cli.admin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.settings.InvitationText;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.federation.LinkRoute;
import org.mesohub.proto.v1.JoinPeerRequest;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import org.mesohub.support.net.Proxies;
import org.mesohub.support.net.WebAddress;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments and the action of {@code peer join}. */
final class JoinOptions {
  private static final int INVITATION_BYTES_MAX = 1 << 16;

  @Parameters(
      paramLabel = "INVITATION",
      description = "The line that 'peer invite' has printed, or - for standard input.")
  private String invitation = "";

  @Mixin private ShareOptions shares = new ShareOptions();

  @Option(
      names = "--address",
      paramLabel = "HOST:PORT|URL",
      split = ",",
      description =
          "Where to reach the inviter (default: as in the invitation). Join again to change it.")
  private List<String> addresses = new ArrayList<>();

  @Option(
      names = "--proxy",
      paramLabel = "URL",
      description =
          "HTTP proxy for the link, as http://[user:password@]host:port, or 'none' (default: by https_proxy and no_proxy).")
  private @Nullable String proxy;

  @Option(
      names = "--replace",
      description =
          "Accept a partner that has a new key, after it was restored or reinstalled. It keeps its shares, and can take back the copies of its networks.")
  private boolean replace;

  int join(ConnectionOptions connection, Console console) throws IOException {
    String text =
        invitation.equals("-")
            ? new String(console.in().readNBytes(INVITATION_BYTES_MAX), StandardCharsets.UTF_8)
            : invitation;
    var request =
        JoinPeerRequest.newBuilder()
            .setToken(text)
            .setReplace(replace)
            .addAllShares(shares.shares())
            .addAllAddresses(addresses)
            .setProxy(proxy(text, console));
    return SettingChanges.run(
        console, connection, SettingsServiceGrpcClient.JoinPeer, request.build());
  }

  private String proxy(String text, Console console) {
    if (proxy != null) {
      return proxy.equals("none") ? "" : proxy;
    }
    try {
      String first =
          addresses.isEmpty() ? InvitationText.PEER.read(text).getAddresses(0) : addresses.get(0);
      return new Proxies(console.environment())
          .setting(WebAddress.parse(LinkRoute.url(first, false)), "https_proxy")
          .orElse("");
    } catch (ApiException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
  }
}
