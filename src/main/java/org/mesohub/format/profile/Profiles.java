package org.mesohub.format.profile;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Resources;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.observation.notice.PutCode;

/** The profiles that a reader may use, in the order in which they are tried. Immutable. */
public final class Profiles {
  /** The profiles in the jar, which are loaded on first use. */
  public static final Profiles SHIPPED = new Profiles(List.of(), "");

  /** The formats that have readers of their own, with their descriptions. */
  public static final Map<String, String> READERS = readers();

  private static final String EXTENSION = ".map";
  private static final Pattern JSON = Pattern.compile("[\\s\\[]*+\\{\\s*+\"");

  /** Lines that are searched for a title or a heading. */
  private static final int LINES_MAX = 500;

  /** The search ends after this many lines of numbers; the first of each run are matched too. */
  private static final int ROWS_MAX = 30;

  private static final int ROWS_MATCHED = 2;
  private static final int LINE_BYTES_MAX = 8 << 10;

  private static final class Shipped {
    static final List<Profile> ALL =
        Stream.of(
                "ghcnd",
                "ghcnd-wide",
                "gsod",
                "dwd",
                "knmi",
                "eccc",
                "inmet",
                "epw",
                "fluxnet",
                "smhi",
                "midas",
                "metoffice-historic",
                "met-eireann",
                "meteofrance",
                "meteoswiss",
                "meteostat",
                "rp5",
                "nycflights13",
                "hobo",
                "wunderground",
                "weatherlink",
                "zentra",
                "ecowitt",
                "seklima",
                "bom",
                "bdmep",
                "jma",
                "smn-mexico",
                "oklahoma-current",
                "polar",
                "stations")
            .flatMap(name -> Profile.parse(name, resource(name + EXTENSION)).stream())
            .toList();
  }

  private final List<Profile> own;
  private final String selected;

  private Profiles(List<Profile> own, String selected) {
    this.own = own;
    this.selected = selected;
  }

  private static String resource(String name) {
    return Resources.text(Profiles.class, name);
  }

  private static Map<String, String> readers() {
    Map<String, String> readers = new LinkedHashMap<>();
    resource("readers.tsv")
        .lines()
        .map(line -> line.split("\t", 2))
        .forEach(cells -> readers.put(cells[0], cells[1]));
    return Collections.unmodifiableMap(readers);
  }

  /** Whether a reader's format is the one that a sender named. All station lists report one. */
  public static boolean yields(String named, String reported) {
    return named.equals(reported)
        || (reported.equals("station-list") && !READERS.containsKey(named));
  }

  public static boolean isProfileFile(String name) {
    return name.endsWith(EXTENSION) && !name.startsWith(".");
  }

  /**
   * Adds a file of the user's profiles. They are tried before the shipped ones, and replace those
   * of the same name.
   *
   * @throws FormatException for an invalid file
   */
  public Profiles with(String fileName, String text) {
    List<Profile> added =
        Profile.parse(fileName.substring(0, fileName.length() - EXTENSION.length()), text);
    for (Profile profile : added) {
      if (READERS.containsKey(profile.name()) || isOwn(profile.name())) {
        throw new FormatException(
            "another format has the name '" + profile.name() + "'; rename the profile");
      }
    }
    return new Profiles(Stream.concat(own.stream(), added.stream()).toList(), selected);
  }

  /** For an input whose sender names its format; empty to recognize it. */
  public Profiles select(String format) {
    return format.equals(selected) ? this : new Profiles(own, format);
  }

  /** The format that the sender named; empty for none. */
  public String selected() {
    return selected;
  }

  /** The profile that the sender named; null for none, and for one with variants. */
  public @Nullable Profile selectedProfile() {
    List<Profile> named = selected.isEmpty() ? List.of() : candidates();
    return named.size() == 1 ? named.get(0) : null;
  }

  private boolean isOwn(String name) {
    return own.stream().anyMatch(profile -> profile.name().equals(name));
  }

  private List<Profile> candidates() {
    return own.isEmpty() && selected.isEmpty()
        ? Shipped.ALL
        : Stream.concat(own.stream(), Shipped.ALL.stream().filter(one -> !isOwn(one.name())))
            .filter(profile -> selected.isEmpty() || profile.name().equals(selected))
            .toList();
  }

  /** The first profile of a name that is shipped: the user's, if one replaces it. */
  public Profile named(String name) {
    return select(name).candidates().get(0);
  }

  /** By name, the description of each profile. */
  public Map<String, String> descriptions() {
    Map<String, String> all = new LinkedHashMap<>();
    candidates().forEach(one -> all.putIfAbsent(one.name(), one.mapping().source().about()));
    return all;
  }

  /** As {@link #descriptions}, of the user's own. */
  public Map<String, String> ownDescriptions() {
    Map<String, String> all = descriptions();
    all.keySet().removeIf(name -> !isOwn(name));
    return all;
  }

  /** Whether to skip a member of an archive, by the rules of the selected profile, or of all. */
  public boolean skipsMember(String name) {
    return candidates().stream()
        .map(profile -> profile.mapping().source())
        .anyMatch(rules ->
            selected.isEmpty()
                ? Glob.matchesAny(rules.skippedMembers(), name)
                : rules.skipsMember(name));
  }

  /** The profile of a text of UTF-8 that begins with these bytes; null for none. */
  public @Nullable Profile find(byte[] head) {
    if (!selected.isEmpty() && isJson(head)) {
      return null; // the JSON reader applies the selected profile to its records
    }
    List<Profile> candidates = candidates();
    Profile found = recognized(candidates, head, profile -> StandardCharsets.UTF_8);
    if (found != null || selected.isEmpty() || candidates.isEmpty()) {
      return found;
    }
    // Variants differ in the meaning of their columns, so none is a safe default.
    if (candidates.size() > 1) {
      throw new FormatException(PutCode.PROFILE_UNFIT.of(selected));
    }
    return candidates.get(0);
  }

  /** The encoding of the profile of a text that begins with these bytes; null for none. */
  public @Nullable Charset encoding(byte[] head) {
    Function<Profile, @Nullable Charset> stated = one -> one.mapping().settings().encoding();
    List<Profile> stating = candidates().stream().filter(one -> stated.apply(one) != null).toList();
    Profile found =
        selected.isEmpty() || stating.isEmpty()
            ? recognized(stating, head, one -> Objects.requireNonNull(stated.apply(one)))
            : stating.get(0);
    return found == null ? null : stated.apply(found);
  }

  private static @Nullable Profile recognized(
      List<Profile> candidates, byte[] head, Function<Profile, Charset> encodings) {
    Map<Charset, List<String>> lines = new HashMap<>();
    Map<Charset, Set<String>> failed = new HashMap<>();
    for (Profile profile : candidates) {
      Charset encoding = encodings.apply(profile);
      if (profile.recognizes(
          lines.computeIfAbsent(encoding, in -> firstLines(head, in)),
          failed.computeIfAbsent(encoding, any -> new HashSet<>()))) {
        return profile;
      }
    }
    return null;
  }

  private static boolean isJson(byte[] head) {
    int length = Math.min(head.length, LINE_BYTES_MAX);
    return JSON.matcher(new String(head, 0, length, StandardCharsets.ISO_8859_1)).lookingAt();
  }

  private static List<String> firstLines(byte[] b, Charset encoding) {
    List<String> lines = new ArrayList<>();
    int rows = 0;
    int run = 0;
    for (int at = 0; at < b.length && lines.size() < LINES_MAX && rows < ROWS_MAX; ) {
      int end = at;
      int digits = 0;
      int letters = 0;
      for (; end < b.length && b[end] != '\n'; end++) {
        digits += b[end] >= '0' && b[end] <= '9' ? 1 : 0;
        letters += b[end] >= 'A' ? 1 : 0;
      }
      run = digits <= letters ? 0 : run + 1;
      rows += run > 0 ? 1 : 0;
      if (run <= ROWS_MATCHED) {
        lines.add(new String(b, at, Math.min(end - at, LINE_BYTES_MAX), encoding).stripTrailing());
      }
      at = end + 1;
    }
    return lines;
  }
}
