package org.mesohub.api.settings;

import java.time.ZoneId;
import java.util.Optional;
import org.mesohub.api.ApiException;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.SiteSetting;
import org.mesohub.storage.catalog.Registers;

/** The name, the default units and the zone of the web pages. */
public final class StoredSite {
  public static final Settings.Kind<SiteSetting> KIND =
      new Settings.Kind<>(
          "site",
          SiteSetting.parser(),
          BackupPolicy.of(BackupPolicy.Part.MEANING, "site settings", (key, site) -> key));

  private static final String KEY = "pages";
  private static final int NAME_CHARS_MAX = 60;

  private StoredSite() {}

  public static SiteSetting in(Registers registers) {
    return KIND.in(registers).getOrDefault(KEY, SiteSetting.getDefaultInstance());
  }

  /** Empty if the site has no default. */
  public static Optional<DisplayUnits> units(SiteSetting site) {
    return DisplayUnits.parse(site.getUnits());
  }

  /** Fails as INVALID, with the field. Blocks. */
  public static void set(Settings settings, SiteSetting site) {
    String name = site.getName();
    require(
        name.length() <= NAME_CHARS_MAX && name.chars().noneMatch(Character::isISOControl),
        "name",
        "expected one line of at most " + NAME_CHARS_MAX + " characters");
    require(
        site.getUnits().isEmpty() || DisplayUnits.NAMES.contains(site.getUnits()),
        "units",
        "expected one of " + String.join(", ", DisplayUnits.NAMES));
    require(
        site.getZone().isEmpty() || ZoneId.getAvailableZoneIds().contains(site.getZone()),
        "zone",
        "expected the name of a time zone, such as America/Denver or UTC");
    settings.update(KIND, KEY, old -> site.equals(SiteSetting.getDefaultInstance()) ? null : site);
  }

  private static void require(boolean holds, String field, String expectation) {
    if (!holds) {
      throw ApiException.invalidField(field, Notice.note(expectation));
    }
  }
}
