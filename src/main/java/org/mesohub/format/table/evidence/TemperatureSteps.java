package org.mesohub.format.table.evidence;

import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Timestamps;

/** Finds a switch between °C and °F: a jump to the converted value, between two smooth spells. */
final class TemperatureSteps extends Steps {
  private static final double JUMP_MIN = 28;
  private static final int SPELL_STEPS = 12;

  private @Nullable Last jumped;
  private @Nullable Finding suspected;
  private @Nullable Finding confirmed;

  @Override
  void step(Last last, long clock, double value) {
    double jump = Math.abs(value - last.value);
    if (jump < JUMP_MIN) {
      if (++last.spell == SPELL_STEPS && last == jumped) {
        confirmed = suspected;
      }
      return;
    }
    double low = Math.min(value, last.value);
    long hours = Math.abs(clock - last.clock) / HOUR;
    boolean isSudden = hours <= 3;
    // Within a day, weather can take a winter's value in °F to its conversion.
    if (last.spell >= SPELL_STEPS
        && (isSudden ? low != 0 : hours <= 24 && low > 15)
        && Math.abs(low * 1.8 + 32 - (low + jump)) < (isSudden ? 3 : 8)) {
      jumped = last;
      suspected =
          Finding.proposal(
              "at %s it goes from %s to %s and stays there, as if the unit changed between °C and °F: if so, split the file there"
                  .formatted(Timestamps.formatPlain(clock), last.value, value),
              isSudden && low > 5);
    } else if (last == jumped) {
      jumped = null;
    }
    last.spell = 0;
  }

  @Override
  public @Nullable Finding finding(ColumnReading reading) {
    return confirmed;
  }
}
