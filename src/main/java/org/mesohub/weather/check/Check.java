package org.mesohub.weather.check;

import java.util.Locale;

/** The checks, as docs/reference/checks.md describes them. */
public enum Check {
  RANGE,
  PERSISTENCE,
  SPIKE,
  STEP,
  CONSISTENCY,
  CLIMATE,
  NEIGHBOURS,
  OFFSET,
  LEVEL,
  DRY_GAUGE,
  WET_GAUGE,
  STOPPED,
  BATTERY;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
