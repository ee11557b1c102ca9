package org.mesohub.observation.rules;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Map;
import java.util.regex.Pattern;
import org.mesohub.observation.Column;
import org.mesohub.observation.Compass;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.InvalidValueException;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Operation;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Drift;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Identifiers;

/** Validates edits of clients and of peers. Throws {@link IllegalArgumentException}. */
public final class EditCheck {
  public static final int TEXT_BYTES_MAX = 1_024;
  public static final int ATTRIBUTES_MAX = 256;

  private static final int NOTE_BYTES_MAX = 8_192;
  private static final int DIGITS_MAX = 18;
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,9}(\\.[0-9]{1,18})?");
  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  private EditCheck() {}

  public static void check(Edit edit) {
    Change change = edit.change();
    id("network", edit.station().network());
    if (!(change instanceof Change.Withdraw)) {
      id("station", edit.station().station());
    }
    require(!edit.period().isEmpty(), "the period is empty; its end must be after its start");
    text("reason", edit.reason(), TEXT_BYTES_MAX);
    if (change instanceof Change.Describe describe) {
      check(describe);
    } else if (change instanceof Change.Sensor sensor) {
      id("sensor's variable", sensor.variable());
      number("height", sensor.height(), 10_000);
      text("model", sensor.model(), TEXT_BYTES_MAX);
      text("serial number", sensor.serial(), TEXT_BYTES_MAX);
    } else if (change instanceof Change.Note note) {
      require(!note.text().isBlank(), "the note is empty; give its text");
      text("note", note.text(), NOTE_BYTES_MAX);
    } else if (change instanceof Change.Rule rule) {
      check(rule, edit.reason());
      require(
          !(rule instanceof Change.Estimate)
              || (!rule.isOfDays()
                  && edit.period().equals(Change.Estimate.rowAt(edit.period().fromMicros()))),
          "an estimate is of one value; give the time of its row, or its day");
    } else {
      require(
          edit.period().equals(TimeRange.ALL),
          "'" + change.kind() + "' applies to all times; leave out the period");
      if (change instanceof Change.Rename rename) {
        id("new id", rename.id());
      } else if (change instanceof Change.Release release) {
        require(
            TimeRange.ALL.contains(release.fromMicros()),
            "the time of the release is out of range; give one from 1800 to 2199");
      } else if (change instanceof Change.Withdraw withdraw) {
        id("id to withdraw", withdraw.target());
      }
    }
  }

  private static void check(Change.Describe describe) {
    String latitude = describe.values().get(Field.LATITUDE);
    String longitude = describe.values().get(Field.LONGITUDE);
    number("latitude", latitude, 90);
    number("longitude", longitude, 180);
    number("elevation", describe.values().get(Field.ELEVATION), 100_000);
    String fault = describe.values().fault();
    require(fault == null, String.valueOf(fault));
    entries("identifier", describe.identifiers());
    describe
        .identifiers()
        .forEach((scheme, id) -> {
          String invalid = id.isEmpty() ? null : Identifiers.fault(scheme, id);
          require(invalid == null, String.valueOf(invalid));
        });
    entries("attribute", describe.attributes());
  }

  private static void entries(String kind, Map<String, String> entries) {
    require(
        entries.size() <= ATTRIBUTES_MAX,
        "there are more than " + ATTRIBUTES_MAX + " " + kind + "s; give fewer");
    entries.forEach((name, value) -> {
      require(!name.isBlank(), "an " + kind + " has no name; write it as NAME=VALUE");
      text(kind + "'s name", name, TEXT_BYTES_MAX);
      text(kind + " " + name, value, TEXT_BYTES_MAX);
    });
  }

  private static void check(Change.Rule rule, String reason) {
    require(!reason.isBlank(), "a flag, adjustment or estimate needs a reason; give one");
    text("variable", rule.variable(), TEXT_BYTES_MAX);
    checkDaysZone(rule);
    Target target = Target.parse(rule.variable());
    if (target == null) {
      throw new IllegalArgumentException(
          "variable '%s' is not valid; write it as air_temperature, or with a level and sensor as air_temperature@2#1"
              .formatted(rule.variable()));
    }
    if (rule instanceof Change.Estimate estimate) {
      text("unit", estimate.unit(), TEXT_BYTES_MAX);
      require(
          target.isExact(), "an estimate needs one variable, with its level, sensor and interval");
    }
    if (!(rule instanceof Change.Adjust adjust)) {
      return;
    }
    require(!target.variable().equals(Target.ALL), "an adjustment needs one variable; name it");
    Drift drift = adjust.drift();
    require(
        drift == null
            || (!drift.span().isEmpty()
                && drift.span().fromMicros() > TimeRange.TIME_MIN_MICROS
                && drift.span().toMicros() < TimeRange.TIME_END_MICROS),
        "a drift needs a start and a later end; give both times");
    BigDecimal amount = drift == null ? adjust.amount() : adjust.amount().min(drift.end());
    if (adjust.operation() == Operation.GAIN) {
      require(amount.signum() > 0, "a gain must be above 0, such as 1.05");
    }
    require(
        adjust.operation() == Operation.OFFSET || adjust.unit().isEmpty(),
        "only an offset has a unit; leave it out");
    VariableDictionary.variable(target.variable())
        .ifPresent(one -> check(adjust, new Column(one.id(), "", 0, 0, one.unit(), one.kind())));
  }

  /** Checks that an adjustment makes sense for a column. */
  public static void check(Change.Adjust adjust, Column column) {
    var name = new Argument.Variable(column.variable());
    require(column.kind() != ValueKind.TEXT, ChangeCode.TEXT_NOT_CHANGEABLE.of(name, "adjusted"));
    boolean rotates = adjust.operation() == Operation.ROTATE;
    require(
        rotates == Compass.isDirection(column),
        (rotates ? ChangeCode.NOT_A_DIRECTION : ChangeCode.IS_A_DIRECTION).of(name));
    if (adjust.operation() == Operation.OFFSET) {
      require(
          !column.variable().contains("precipitation"),
          "an offset would give dry periods rain; use a gain, or flag the values");
      checkUnit("offset", adjust.amount(), adjust.unit(), column);
    }
  }

  /** Checks that an estimate is a possible value of a column. */
  public static void check(Change.Estimate estimate, Column column) {
    var name = new Argument.Variable(column.variable());
    require(column.kind() != ValueKind.TEXT, ChangeCode.TEXT_NOT_CHANGEABLE.of(name, "estimated"));
    require(!Target.isCounter(column), ChangeCode.COUNTER_NOT_ESTIMATED.of(name));
    require(!Target.isPosition(column), ChangeCode.POSITION_NOT_ESTIMATED.of(name));
    checkUnit("estimate", estimate.value(), estimate.unit(), column);
    double value = Units.convert(estimate.value().doubleValue(), estimate.unit(), column.unit());
    require(
        VariableDictionary.range(column).map(range -> range.contains(value)).orElse(true),
        ChangeCode.ESTIMATE_IMPOSSIBLE.of(
            estimate.value().toPlainString(), new Argument.Unit(estimate.unit()), name));
  }

  private static void checkUnit(String what, BigDecimal number, String unit, Column column) {
    if (!Units.convertible(unit, column.unit())) {
      var name = new Argument.Variable(column.variable());
      throw new InvalidValueException(
          column.unit().isEmpty()
              ? ChangeCode.VARIABLE_HAS_NO_UNIT.of(name, what)
              : ChangeCode.AMOUNT_IN_OTHER_UNIT.of(
                  what, name, new Argument.Unit(column.unit()), number.toPlainString()));
    }
  }

  /** Checks only the zone of a rule of days, which is needed to resolve the rest. */
  public static void checkDaysZone(Change.Rule rule) {
    if (!rule.isOfDays()) {
      return;
    }
    String id = rule.daysZone();
    try {
      var unused = ZoneId.of(id);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "the zone of the days, '%.64s', is unknown; give one such as America/Denver"
              .formatted(id),
          e);
    }
  }

  private static void id(String what, String id) {
    require(!id.isBlank(), "the " + what + " is empty; give it");
    require(!CONTROL.matcher(id).find(), "the " + what + " has a control character; remove it");
    text(what, id, StationKey.ID_BYTES_MAX);
  }

  private static void text(String what, String text, int bytesMax) {
    require(
        text.getBytes(StandardCharsets.UTF_8).length <= bytesMax,
        "the " + what + " is longer than " + bytesMax + " bytes; shorten it");
  }

  private static void number(String what, String text, int magnitudeMax) {
    if (!text.isEmpty()
        && !(NUMBER.matcher(text).matches()
            && new BigDecimal(text).precision() <= DIGITS_MAX
            && Math.abs(Double.parseDouble(text)) <= magnitudeMax)) {
      throw new IllegalArgumentException(
          "%s '%.40s' is not a decimal number from -%d to %3$d with at most %4$d digits"
              .formatted(what, text, magnitudeMax, DIGITS_MAX));
    }
  }

  private static void require(boolean holds, String fault) {
    if (!holds) {
      throw new IllegalArgumentException(fault);
    }
  }

  private static void require(boolean holds, Notice fault) {
    if (!holds) {
      throw new InvalidValueException(fault);
    }
  }
}
