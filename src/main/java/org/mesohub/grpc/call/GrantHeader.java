package org.mesohub.grpc.call;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Right;
import org.mesohub.grpc.Principal;
import org.mesohub.storage.scan.Groups;

/**
 * The value of {@link ProxyHeaders#RIGHTS}: {@code read,put}, or {@code read,networks=A;B}. A
 * member of 0.5.0 writes the rights of a scoped caller as {@code scoped=read}. A caller with groups
 * has {@code groups=A;B} in place of its right to read, so that a member that ignores them grants
 * nothing.
 */
final class GrantHeader {
  private GrantHeader() {}

  static String write(Principal principal) {
    NetworkScope scope = principal.scope();
    var items = new ArrayList<String>();
    if (scope.isOfGroup()) {
      items.add("groups=" + list(scope.groups().texts()));
    } else {
      principal.rights().forEach(right -> items.add(right.toString()));
    }
    if (scope.publicOnly()) {
      items.add("public=true");
    }
    if (!scope.networks().isEmpty()) {
      items.add("networks=" + list(scope.networks()));
    }

    if (!principal.credential().isEmpty()) {
      items.add("credential=" + principal.credential());
    }
    return String.join(",", items);
  }

  static Principal read(String name, String header) {
    var rights = EnumSet.noneOf(Right.class);
    var values = new HashMap<String, String>();
    for (String item : header.split(",", -1)) {
      String[] pair = item.strip().split("=", 2);
      if (pair.length == 1 || pair[0].equals("scoped")) {
        Stream.of(Right.values())
            .filter(right -> right.name().equalsIgnoreCase(pair[pair.length - 1]))
            .forEach(rights::add);
      } else {
        values.put(pair[0], pair[1]);
      }
    }
    Groups groups = Groups.parse(items(values.get("groups")));
    return new Principal(
        name,
        groups.isEmpty() ? rights : Set.of(Right.READ),
        new NetworkScope(Set.copyOf(items(values.get("networks"))), values.containsKey("public"))
            .inGroups(groups),
        values.getOrDefault("credential", ""));
  }

  private static String list(Collection<String> items) {
    return items.stream()
        .map(item -> URLEncoder.encode(item, UTF_8))
        .collect(Collectors.joining(";"));
  }

  private static List<String> items(@Nullable String list) {
    return Stream.ofNullable(list)
        .flatMap(all -> Stream.of(all.split(";", -1)))
        .map(item -> URLDecoder.decode(item, UTF_8))
        .toList();
  }
}
