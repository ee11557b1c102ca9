package org.mesohub.api.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Right;

/** Reads tokens and the settings of anonymous access. */
record SecurityReader(Path folder) {
  private static final int SECRET_CHARS_MIN = 8;
  private static final int SECRET_CHARS_MAX = 1_024;

  /** A token's networks travel to the leader in a request header. */
  private static final int NETWORK_CHARS_MAX = 4_096;

  private static final ValueSyntax<String> SECRET =
      new ValueSyntax<>(
          SECRET_CHARS_MIN + " to " + SECRET_CHARS_MAX + " visible ASCII characters",
          text -> isSecret(text) ? Optional.of(text) : Optional.empty(),
          true);
  private static final ValueSyntax<Right> RIGHT =
      new ValueSyntax<>(
          "one of read, put, delete, curate, peer, admin",
          text -> Arrays.stream(Right.values()).filter(r -> r.toString().equals(text)).findAny());
  private static final ValueSyntax<String> ANONYMOUS_RIGHT =
      ValueSyntax.matching("read, the only right that needs no token", "read");
  private static final ValueSyntax<String> PROXY =
      new ValueSyntax<>(
          "an IP address or a range, such as 127.0.0.1 or 10.0.0.0/8",
          text -> Optional.of(text).filter(SecurityReader::isAddressRange));
  private static final ValueSyntax<Integer> REQUESTS = ValueSyntax.integer(1, 10_000_000);

  static NodeConfig.Access access(Section security) {
    NodeConfig.Access defaults = NodeConfig.Access.DEFAULT;
    Section limit = security.section("rateLimit");
    var access =
        new NodeConfig.Access(
            !security.values("anonymous", ANONYMOUS_RIGHT).isEmpty(),
            limit.value("requestsPerMinute", defaults.requestsPerMinute(), REQUESTS),
            limit.value("burst", defaults.burst(), REQUESTS),
            List.copyOf(security.values("trustedProxies", PROXY)),
            security.value("certificateAccess", defaults.certificateAccess(), ValueSyntax.BOOL));
    limit.end();
    return access;
  }

  private static boolean isAddressRange(String text) {
    String[] parts = text.split("/", 2);
    byte[] address = NetUtil.createByteArrayFromIpAddressString(parts[0]);
    return address != null
        && (parts.length == 1
            || (parts[1].matches("[0-9]{1,3}")
                && Integer.parseInt(parts[1]) <= Byte.SIZE * address.length));
  }

  List<NodeConfig.Token> tokens(Section security) {
    var tokens = new ArrayList<NodeConfig.Token>();
    var grants = new HashMap<String, List<Set<?>>>();
    var secrets = new HashSet<String>();
    for (Section item : security.sections("tokens")) {
      String principal = item.optional("principal", ValueSyntax.ID);
      String secret = secret(item);
      Set<Right> rights = Set.copyOf(item.values("rights", RIGHT));
      Set<String> networks = networks(item, rights);
      item.require("principal", "the name of the token's holder");
      item.require("rights", "a list such as [read, put]");
      // A principal has two tokens during a rotation.
      List<Set<?>> grant = List.of(rights, networks);
      if (principal != null && !grants.computeIfAbsent(principal, first -> grant).equals(grant)) {
        item.problem(
            "principal",
            "'"
                + principal
                + "' is listed twice with different rights or networks; expected distinct names");
      }
      if (secret != null && !secrets.add(secret)) {
        item.problem("token", "equal to the token of another principal; expected distinct ones");
      }
      if (principal != null && secret != null && !rights.isEmpty()) {
        tokens.add(new NodeConfig.Token(principal, secret, rights, networks));
      }
      item.end();
    }
    return List.copyOf(tokens);
  }

  private static Set<String> networks(Section item, Set<Right> rights) {
    Set<String> networks = Set.copyOf(item.values("networks", ValueSyntax.text(256)));
    if (item.isWritten("networks") && networks.isEmpty()) {
      item.problem(
          "networks", "names no network; list at least one, or remove the key to allow all");
    } else if (!networks.isEmpty() && rights.contains(Right.ADMIN)) {
      item.problem(
          "networks",
          "given with the right admin, whose backups and restores cover all networks; expected a separate token for admin");
    } else if (URLEncoder.encode(String.join(",", networks), UTF_8).length() > NETWORK_CHARS_MAX) {
      item.problem(
          "networks",
          "longer than " + NETWORK_CHARS_MAX + " characters; split it among several tokens");
    }
    return networks;
  }

  @Nullable String secret(Section item) {
    String inline = item.optional("token", SECRET);
    Path file = item.optional("tokenFile", ValueSyntax.PATH);
    if (item.has("token") == item.has("tokenFile")) {
      item.problem("token", "expected exactly one of token and tokenFile");
      return null;
    }
    return file == null ? inline : secretIn(item, folder.resolve(file));
  }

  private static @Nullable String secretIn(Section item, Path file) {
    try {
      String secret = Files.readString(file).strip();
      if (isSecret(secret)) {
        return secret;
      }
      item.problem("tokenFile", file + " does not hold a token; expected " + SECRET.expected());
    } catch (IOException e) {
      item.problem("tokenFile", "cannot be read (" + e + "); expected a readable file");
    }
    return null;
  }

  private static boolean isSecret(String text) {
    return text.length() >= SECRET_CHARS_MIN
        && text.length() <= SECRET_CHARS_MAX
        && text.chars().allMatch(c -> c > ' ' && c < 0x7f);
  }
}
