package org.mesohub.node.service;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.ByteString;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.NodeApi;
import org.mesohub.api.OptionGuard;
import org.mesohub.api.Right;
import org.mesohub.api.access.GroupMembers;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.ConfigProblem;
import org.mesohub.api.config.FirstToken;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.Settings;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.grpc.Principals;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.internal.v1.TokenSetting;
import org.mesohub.proto.v1.IssuedSecret;
import org.mesohub.proto.v1.ListTokensRequest;
import org.mesohub.proto.v1.ListTokensResponse;
import org.mesohub.proto.v1.RevokeTokenRequest;
import org.mesohub.proto.v1.TokenInfo;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.hash.Sha256;

/**
 * Creates, lists and revokes the tokens in the replicated log. Thread-safe; changes block.
 *
 * @param node resolves the names of networks
 * @param mayWrite whether every voter reads a feature level
 * @param awaitMembers waits until a change is in force, and returns a note on members that lack it
 */
public record StoredTokens(
    Settings settings,
    Principals principals,
    NodeConfig.Cluster cluster,
    NodeApi node,
    LongSupplier clockMicros,
    IntPredicate mayWrite,
    Supplier<String> awaitMembers) {
  private static final int ID_BYTES = 6;
  private static final long RECORDS_TIMEOUT_MS = 30_000;

  public void addTo(SettingsCalls calls) {
    calls.add("CreateToken", TokenInfo.parser(), this::create);
    calls.add(
        "ListTokens",
        ListTokensRequest.parser(),
        (admin, request) ->
            ListTokensResponse.newBuilder().addAllTokens(principals.tokens()).build());
    calls.addChange("RevokeToken", RevokeTokenRequest.parser(), this::revoke);
  }

  public static boolean has(TokenInfo token, Right right) {
    return token.getRightsList().contains(right.toString());
  }

  private synchronized IssuedSecret create(String admin, TokenInfo request) {
    String secret = StoredAccess.newSecret();
    NodeConfig.Token valid = validated(request, secret);
    Groups groups = Groups.parse(request.getGroupsList());
    Set<String> networks = groups.isEmpty() ? resolved(valid) : networksOf(groups, valid);
    TokenInfo token =
        TokenInfo.newBuilder()
            .setId(random(ID_BYTES))
            .setPrincipal(valid.principal())
            .addAllRights(valid.rights().stream().sorted().map(Right::toString).toList())
            .addAllNetworks(new TreeSet<>(networks))
            .addAllGroups(groups.texts())
            .setExpiresUs(request.getExpiresUs())
            .setCreatedUs(clockMicros.getAsLong())
            .setCreatedBy(admin)
            .build();
    requireUsable(token);
    String text = describe(token);
    boolean isFirst = !principals.requiresTokens();
    byte[] hash = Sha256.of(secret);
    if (!groups.isEmpty() || token.getExpiresUs() != 0) {
      requireValidLimits(token);
      hash = Arrays.copyOf(hash, hash.length + 1); // see TokenSetting
    }
    var stored = TokenSetting.newBuilder().setInfo(token).setHash(ByteString.copyFrom(hash));
    settings.update(StoredAccess.TOKEN, token.getId(), none -> stored.build());
    var lines = new ArrayList<>(Notice.notes(text));
    if (isFirst) {
      lines.add(
          ChangeCode.CLIENTS_NEED_TOKENS
              .of()
              .forCommands(
                  "clients now need a token, as do peers that were not invited: set MESOHUB_TOKEN"));
    }
    lines.addAll(Notice.notes(awaitMembers.get()));
    return SettingsCalls.issued(secret, lines);
  }

  /** Stores the {@link FirstToken}, in place of one whose secret was never shown. */
  public void storeFirst(byte[] hash) {
    // A backup of a node with the same secret has the same token, and one with another has not.
    String id = HexFormat.of().formatHex(Sha256.of(HexFormat.of().formatHex(hash)), 0, ID_BYTES);
    settings.all(StoredAccess.TOKEN).values().stream()
        .map(TokenSetting::getInfo)
        .filter(earlier -> earlier.getCreatedBy().equals(FirstToken.CREATOR))
        .forEach(earlier -> settings.update(StoredAccess.TOKEN, earlier.getId(), stored -> null));
    var token =
        TokenInfo.newBuilder()
            .setId(id)
            .setCreatedBy(FirstToken.CREATOR)
            .setPrincipal(FirstToken.PRINCIPAL)
            .addAllRights(
                Stream.of(Right.values())
                    .filter(right -> right != Right.PEER)
                    .map(Right::toString)
                    .toList())
            .setCreatedUs(clockMicros.getAsLong());
    var stored = TokenSetting.newBuilder().setInfo(token).setHash(ByteString.copyFrom(hash));
    settings.update(StoredAccess.TOKEN, id, none -> stored.build());
  }

  private static NodeConfig.Token validated(TokenInfo request, String secret) {
    var item =
        new HashMap<String, Object>(Map.of("principal", request.getPrincipal(), "token", secret));
    if (request.getRightsCount() > 0) {
      item.put("rights", OptionGuard.unmark(request.getRightsList()));
    }
    if (request.getNetworksCount() > 0) {
      item.put("networks", request.getNetworksList());
    }
    try {
      return ConfigFile.token(item);
    } catch (ConfigException e) {
      ConfigProblem problem = e.problems().get(0);
      throw ApiException.of(
          ApiException.Reason.INVALID,
          problem.toString().replace("tokens[0].", ""),
          problem.notice());
    }
  }

  /** A bare name may mean a partner's network, except that puts always go to an own one. */
  private Set<String> resolved(NodeConfig.Token token) {
    NodeApi names = token.rights().contains(Right.PUT) ? node : node.calledBy(Caller.ANYBODY);
    return names.canonical(Selection.ALL.withNetworks(token.networks())).networks();
  }

  /** The networks of a token with groups: those that it names, or else those of their stations. */
  private Set<String> networksOf(Groups groups, NodeConfig.Token token) {
    if (!token.rights().equals(Set.of(Right.READ))) {
      throw invalid("rights: a token that is limited to a group only reads; give it only read");
    }
    groups.requireCurated();
    Set<String> named = node.canonical(Selection.ALL.withNetworks(token.networks())).networks();
    Set<StationKey> members =
        Blocking.await(GroupMembers.of(node, groups, named, 0), RECORDS_TIMEOUT_MS, "the records")
            .histories()
            .keySet();
    if (members.isEmpty()) {
      throw invalid(
          "group: no station of this cluster's own networks has %s; check its spelling, or set the attribute first"
              .formatted(groups));
    }
    return named.isEmpty()
        ? members.stream().map(StationKey::network).collect(Collectors.toSet())
        : named;
  }

  private void requireValidLimits(TokenInfo token) {
    long expires = token.getExpiresUs();
    if (expires != 0 && (expires <= token.getCreatedUs() || expires > TimeRange.TIME_END_MICROS)) {
      throw invalid("expires: the time is not in the future; give a later one");
    }
    if (has(token, Right.ADMIN)
        && principals.tokens().stream().noneMatch(StoredTokens::isLastingAdmin)) {
      throw invalid(
          "expires: no token with the right admin would remain; first create one that does not expire");
    }
    if (!mayWrite.test(Snapshots.WITH_LIMITED_TOKENS)) {
      throw invalid(
          "a member runs a release that knows no groups or expiry of tokens; upgrade all members first");
    }
  }

  private static boolean isLastingAdmin(TokenInfo token) {
    return has(token, Right.ADMIN) && token.getExpiresUs() == 0;
  }

  /** Whether tokens would protect a cluster: its members must authenticate each other. */
  public static boolean arePossible(NodeConfig.Cluster cluster) {
    return cluster.members() == null || cluster.tls() != null;
  }

  private void requireUsable(TokenInfo token) {
    if (!arePossible(cluster)) {
      throw invalid(ChangeCode.TOKENS_NEED_CERTIFICATES.of());
    }
    if (!principals.requiresTokens() && !has(token, Right.ADMIN)) {
      throw invalid(ChangeCode.FIRST_TOKEN_NEEDS_ADMIN.of());
    }
    String refusal = principals.stored().peerRefusal(token.getPrincipal());
    if (refusal != null && has(token, Right.PEER)) {
      throw invalid(refusal);
    }
    for (TokenInfo other : principals.tokens()) {
      if (other.getPrincipal().equals(token.getPrincipal())
          && !(other.getRightsList().equals(token.getRightsList())
              && other.getNetworksList().equals(token.getNetworksList())
              && Groups.parse(other.getGroupsList())
                  .wanted()
                  .equals(Groups.parse(token.getGroupsList()).wanted()))) {
        String otherwise =
            other.getConfigured() ? "change security.tokens" : "revoke token " + other.getId();
        throw ApiException.invalidField(
            "principal", ChangeCode.PRINCIPAL_HAS_OTHER_RIGHTS.of(other.getPrincipal(), otherwise));
      }
    }
  }

  private String describe(TokenInfo token) {
    String text =
        "token %s gives %s the rights %s on %s; it cannot be shown again"
            .formatted(
                token.getId(),
                token.getPrincipal(),
                token.getRightsList(),
                token.getNetworksCount() == 0 ? "all networks" : token.getNetworksList());
    if (token.getGroupsCount() > 0) {
      text +=
          "\nit reads only the stations with %s, and of those what a visitor would"
              .formatted(String.join(", ", token.getGroupsList()));
    }
    if (token.getExpiresUs() != 0) {
      text += "\nit expires at " + Timestamps.format(token.getExpiresUs());
    }
    if (has(token, Right.READ) && settings.all(Partner.KIND).containsKey(token.getPrincipal())) {
      text += "\nthe right read is not limited to what is shared with the partner of this name";
    }

    return text;
  }

  private synchronized List<Notice> revoke(RevokeTokenRequest request) {
    String name = request.getName();
    List<TokenInfo> all = principals.tokens();
    Predicate<TokenInfo> isNamed =
        one -> one.getPrincipal().equals(name) || (!name.isEmpty() && one.getId().equals(name));
    List<TokenInfo> paused =
        settings.all(StoredAccess.PAUSED_TOKEN).values().stream()
            .map(TokenSetting::getInfo)
            .filter(isNamed)
            .toList();
    List<TokenInfo> named = Stream.concat(all.stream().filter(isNamed), paused.stream()).toList();
    if (named.isEmpty()) {
      throw new ApiException(ApiException.Reason.NOT_FOUND, ChangeCode.UNKNOWN_TOKEN.of());
    }
    List<String> ids =
        named.stream().filter(one -> !one.getConfigured()).map(TokenInfo::getId).toList();
    String configured = name + " has a token in security.tokens: remove it there, and reload";
    if (ids.isEmpty()) {
      throw invalid(configured);
    }
    if (all.stream().noneMatch(one -> isLastingAdmin(one) && !ids.contains(one.getId()))) {
      throw invalid("no token with the right admin would remain: first create another");
    }
    for (String id : ids) {
      settings.update(StoredAccess.PAUSED_TOKEN, id, stored -> null);
      settings.update(StoredAccess.TOKEN, id, stored -> null);
    }
    return Notice.notes(
        "revoked token %s of %s; open requests end within seconds"
                .formatted(String.join(", ", ids), named.get(0).getPrincipal())
            + (ids.size() < named.size() ? "\n" + configured : "")
            + awaitMembers.get());
  }

  private static String random(int length) {
    var bytes = new byte[length];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
