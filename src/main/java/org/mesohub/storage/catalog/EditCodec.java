package org.mesohub.storage.catalog;

import com.google.protobuf.Descriptors.FieldDescriptor;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.FindingReason;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Operation;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Drift;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Join;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.v1.EditStamp;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationFields;
import org.mesohub.proto.v1.StationHistory;
import org.mesohub.proto.v1.StationJoin;
import org.mesohub.proto.v1.StationPeriod;
import org.mesohub.proto.v1.StationSensor;
import org.mesohub.proto.v1.ValueAdjustment;
import org.mesohub.proto.v1.ValueDrift;
import org.mesohub.proto.v1.ValueEstimate;
import org.mesohub.proto.v1.ValueFlag;

/**
 * Edits and histories to and from the messages in which they are stored and sent. Reading throws
 * {@link IllegalArgumentException} for a message that denotes none; it does not validate values.
 */
public final class EditCodec {
  private static final Pattern AMOUNT =
      Pattern.compile("[-+]?(?=\\.?[0-9])[0-9]{0,7}(\\.[0-9]{0,6})?");

  private EditCodec() {}

  /** An edit with its stamp, its id and its {@link FindingReason#published}. */
  public static StationEdit write(Edit edit) {
    StationEdit.Builder message = unstamped(edit).setReason(FindingReason.published(edit));
    return edit.stamp().equals(Stamp.NONE)
        ? message.build()
        : message.setStamp(write(edit.stamp())).setId(edit.id()).build();
  }

  /**
   * As {@link #write(Edit)}, for another cluster. A drift or an estimate travels inside a bad flag,
   * so that a release without it does not take the stored values as reviewed.
   */
  public static StationEdit writeForPeer(Edit edit) {
    StationEdit message = write(edit);
    if (!(edit.change() instanceof Change.Rule rule && rule.needsStandIn())) {
      return message;
    }
    var flag = ValueFlag.newBuilder().setVariable(rule.variable()).setGrade(ValueFlag.Grade.BAD);
    return message.toBuilder()
        .setFlag(
            message.hasEstimate()
                ? flag.setEstimate(message.getEstimate())
                : flag.setDrift(message.getAdjust()))
        .build();
  }

  static StationEdit.Builder unstamped(Edit edit) {
    var message =
        StationEdit.newBuilder()
            .setNetwork(edit.station().network())
            .setStation(edit.station().station())
            .setReason(edit.reason())
            .setIsPublic(edit.isPublic())
            .setIndex(edit.index());
    bounds(edit.period(), message::setFromUs, message::setToUs);
    Change change = edit.change();
    if (change instanceof Change.Rule rule) {
      message.setDaysZone(rule.daysZone());
    }
    return switch (change) {
      case Change.Describe describe -> message.setDescribe(write(describe));
      case Change.Sensor sensor -> message.setSensor(write(sensor));
      case Change.Note note -> message.setNote(note.text());
      case Change.Rename(String id, Join join) ->
          (join == null ? message : message.setJoin(write(join))).setRename(id);
      case Change.Release release -> message.setReleaseFromUs(release.fromMicros());
      case Change.Flag flag ->
          message.setFlag(
              ValueFlag.newBuilder()
                  .setVariable(flag.variable())
                  .setGrade(ValueFlag.Grade.valueOf(flag.grade().name()))
                  .setByValue(flag.isByValue()));
      case Change.Adjust adjust -> message.setAdjust(write(adjust));
      case Change.Estimate estimate -> message.setEstimate(write(estimate));
      case Change.Withdraw withdraw -> message.setWithdraw(withdraw.target());
      case Change.Remove _ -> message.setRemove(true);
    };
  }

  public static Edit read(StationEdit message) {
    return read(message, message.hasStamp() ? read(message.getStamp()) : Stamp.NONE);
  }

  static Edit read(StationEdit message, Stamp stamp) {
    TimeRange period =
        range(message.hasFromUs(), message.getFromUs(), message.hasToUs(), message.getToUs());
    Change change =
        switch (message.getChangeCase()) {
          case DESCRIBE -> read(message.getDescribe());
          case SENSOR -> read(message.getSensor());
          case NOTE -> new Change.Note(message.getNote());
          case RENAME ->
              new Change.Rename(
                  message.getRename(), message.hasJoin() ? read(message.getJoin()) : null);
          case RELEASE_FROM_US -> new Change.Release(message.getReleaseFromUs());
          case REMOVE -> removal(message.getRemove());
          case FLAG -> read(message.getFlag(), period).inDaysOf(message.getDaysZone());
          case ADJUST -> read(message.getAdjust(), period).inDaysOf(message.getDaysZone());
          case ESTIMATE -> read(message.getEstimate()).inDaysOf(message.getDaysZone());
          case WITHDRAW -> new Change.Withdraw(message.getWithdraw());
          case CHANGE_NOT_SET ->
              throw new IllegalArgumentException(
                  "an edit has no change, or one of a newer release; set one, or upgrade");
        };
    return new Edit(
        new StationKey(message.getNetwork(), message.getStation()),
        period,
        change,
        message.getReason(),
        stamp,
        message.getIndex(),
        message.getIsPublic());
  }

  private static StationJoin.Builder write(Join join) {
    return StationJoin.newBuilder()
        .setSourceFromUs(join.source().fromMicros())
        .setSourceToUs(join.source().toMicros())
        .setTargetFromUs(join.target().fromMicros())
        .setTargetToUs(join.target().toMicros());
  }

  private static Join read(StationJoin join) {
    return new Join(
        range(true, join.getSourceFromUs(), true, join.getSourceToUs()),
        range(true, join.getTargetFromUs(), true, join.getTargetToUs()));
  }

  private static Change removal(boolean set) {
    if (!set) {
      throw new IllegalArgumentException("remove: false is no change; set it to true, or omit it");
    }
    return new Change.Remove();
  }

  /** A period from optional bounds. */
  public static TimeRange range(boolean hasFrom, long from, boolean hasTo, long to) {
    return hasFrom || hasTo
        ? new TimeRange(hasFrom ? from : Long.MIN_VALUE, hasTo ? to : Long.MAX_VALUE)
            .intersect(TimeRange.ALL)
        : TimeRange.ALL;
  }

  /** Passes on the bounds of a period that are not open. */
  public static void bounds(TimeRange period, LongConsumer from, LongConsumer to) {
    if (period.fromMicros() > TimeRange.TIME_MIN_MICROS) {
      from.accept(period.fromMicros());
    }
    if (period.toMicros() < TimeRange.TIME_END_MICROS) {
      to.accept(period.toMicros());
    }
  }

  static EditStamp write(Stamp stamp) {
    return EditStamp.newBuilder()
        .setBatch(stamp.batch())
        .setCluster(stamp.cluster())
        .setCommit(stamp.commit())
        .setTimeUs(stamp.timeMicros())
        .setAuthor(stamp.author())
        .setSource(stamp.source())
        .build();
  }

  static Stamp read(EditStamp stamp) {
    return new Stamp(
        stamp.getBatch(),
        stamp.getCluster(),
        stamp.getCommit(),
        stamp.getTimeUs(),
        stamp.getAuthor(),
        stamp.getSource());
  }

  private static FieldDescriptor descriptor(Field field) {
    int number =
        switch (field) {
          case LATITUDE -> StationFields.LATITUDE_FIELD_NUMBER;
          case LONGITUDE -> StationFields.LONGITUDE_FIELD_NUMBER;
          case ELEVATION -> StationFields.ELEVATION_M_FIELD_NUMBER;
          case NAME -> StationFields.NAME_FIELD_NUMBER;
          case STATE -> StationFields.STATE_FIELD_NUMBER;
          case COUNTRY -> StationFields.COUNTRY_FIELD_NUMBER;
          case NETWORK_NAME -> StationFields.NETWORK_NAME_FIELD_NUMBER;
          case STATUS -> StationFields.STATUS_FIELD_NUMBER;
          case TIME_ZONE -> StationFields.TIME_ZONE_FIELD_NUMBER;
        };
    return StationFields.getDescriptor().findFieldByNumber(number);
  }

  private static StationFields write(Change.Describe describe) {
    var fields =
        StationFields.newBuilder()
            .putAllIdentifiers(new TreeMap<>(describe.identifiers()))
            .putAllAttributes(new TreeMap<>(describe.attributes()))
            .setKeepHistory(describe.keepsHistory());
    for (Field field : Field.values()) {
      String text = describe.values().get(field);
      if (!text.isEmpty() || describe.cleared().contains(field)) {
        fields.setField(descriptor(field), text);
      }
    }
    return fields.build();
  }

  private static Change.Describe read(StationFields fields) {
    Description values = Description.from(field -> (String) fields.getField(descriptor(field)));
    Set<Field> cleared = EnumSet.allOf(Field.class);
    cleared.removeIf(field -> !values.get(field).isEmpty() || !fields.hasField(descriptor(field)));
    return new Change.Describe(
        values,
        cleared,
        fields.getIdentifiersMap(),
        fields.getAttributesMap(),
        fields.getKeepHistory());
  }

  private static StationSensor write(Change.Sensor sensor) {
    return StationSensor.newBuilder()
        .setVariable(sensor.variable())
        .setHeightM(sensor.height())
        .setModel(sensor.model())
        .setSerial(sensor.serial())
        .build();
  }

  private static Change.Sensor read(StationSensor sensor) {
    return new Change.Sensor(
        sensor.getVariable(), sensor.getHeightM(), sensor.getModel(), sensor.getSerial());
  }

  private static Change.Rule read(ValueFlag flag, TimeRange period) {
    return switch (flag.getStandsForCase()) {
      case DRIFT -> read(flag.getDrift(), period);
      case ESTIMATE -> read(flag.getEstimate());
      case STANDSFOR_NOT_SET -> read(flag);
    };
  }

  private static Change.Flag read(ValueFlag flag) {
    return switch (flag.getGrade()) {
      case GOOD, SUSPECT, BAD ->
          new Change.Flag(
              flag.getVariable(),
              Change.Grade.valueOf(flag.getGrade().name()),
              "",
              flag.getByValue());
      case GRADE_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("flag.grade: expected GOOD, SUSPECT or BAD");
    };
  }

  private static ValueAdjustment.Builder write(Change.Adjust adjust) {
    var message =
        ValueAdjustment.newBuilder().setVariable(adjust.variable()).setUnit(adjust.unit());
    String amount = adjust.amount().toPlainString();
    Drift drift = adjust.drift();
    if (drift != null) {
      var line = ValueDrift.newBuilder().setEnd(drift.end().toPlainString());
      bounds(drift.span(), line::setFromUs, line::setToUs);
      return message.setDrift(
          switch (adjust.operation()) {
            case OFFSET -> line.setOffset(amount);
            case GAIN -> line.setGain(amount);
            case ROTATE -> line.setRotate(amount);
          });
    }
    return switch (adjust.operation()) {
      case OFFSET -> message.setOffset(amount);
      case GAIN -> message.setGain(amount);
      case ROTATE -> message.setRotate(amount);
    };
  }

  private static Change.Adjust read(ValueAdjustment adjust, TimeRange period) {
    return switch (adjust.getOperationCase()) {
      case OFFSET -> read(adjust, Operation.OFFSET, adjust.getOffset());
      case GAIN -> read(adjust, Operation.GAIN, adjust.getGain());
      case ROTATE -> read(adjust, Operation.ROTATE, adjust.getRotate());
      case DRIFT -> drifting(adjust, adjust.getDrift(), period);
      case OPERATION_NOT_SET ->
          throw new IllegalArgumentException("adjust: set one of offset, gain, rotate and drift");
    };
  }

  private static Change.Adjust drifting(ValueAdjustment adjust, ValueDrift line, TimeRange period) {
    Change.Adjust start =
        switch (line.getOperationCase()) {
          case OFFSET -> read(adjust, Operation.OFFSET, line.getOffset());
          case GAIN -> read(adjust, Operation.GAIN, line.getGain());
          case ROTATE -> read(adjust, Operation.ROTATE, line.getRotate());
          case OPERATION_NOT_SET ->
              throw new IllegalArgumentException("drift: set one of offset, gain and rotate");
        };
    TimeRange span =
        range(
            true,
            line.hasFromUs() ? line.getFromUs() : period.fromMicros(),
            true,
            line.hasToUs() ? line.getToUs() : period.toMicros());
    return start.drifting(new Drift(number("the end of a drift", line.getEnd()), span));
  }

  private static Change.Adjust read(ValueAdjustment adjust, Operation operation, String amount) {
    return new Change.Adjust(
        adjust.getVariable(), operation, number(operation.toString(), amount), adjust.getUnit());
  }

  private static ValueEstimate.Builder write(Change.Estimate estimate) {
    return ValueEstimate.newBuilder()
        .setVariable(estimate.variable())
        .setValue(estimate.value().toPlainString())
        .setUnit(estimate.unit());
  }

  private static Change.Estimate read(ValueEstimate estimate) {
    return new Change.Estimate(
        estimate.getVariable(), number("estimate", estimate.getValue()), estimate.getUnit());
  }

  private static BigDecimal number(String what, String text) {
    if (!AMOUNT.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "%s '%.40s' is not a decimal number with at most 7 digits before the point and 6 after it"
              .formatted(what, text));
    }
    return new BigDecimal(text);
  }

  public static StationHistory write(RecordHistory history) {
    var message = StationHistory.newBuilder().addAllFormerIds(history.formerIds());
    for (Period period : history.periods()) {
      StationPeriod.Builder one = message.addPeriodsBuilder();
      bounds(period.range(), one::setFromUs, one::setToUs);
      one.setFields(
          write(
              new Change.Describe(
                  period.description(),
                  Set.of(),
                  period.identifiers(),
                  period.attributes(),
                  false)));
      period.sensors().forEach(sensor -> one.addSensors(write(sensor)));
    }
    history.notes().forEach(note -> message.addNotes(write(note)));
    return message.build();
  }

  public static RecordHistory read(StationHistory message) {
    if (message.getPeriodsCount() == 0) {
      throw new IllegalArgumentException("a station's history has no period");
    }
    return new RecordHistory(
        message.getPeriodsList().stream().map(EditCodec::read).toList(),
        message.getNotesList().stream().map(EditCodec::read).toList(),
        List.copyOf(message.getFormerIdsList()));
  }

  private static Period read(StationPeriod period) {
    Change.Describe fields = read(period.getFields());
    return new Period(
        range(period.hasFromUs(), period.getFromUs(), period.hasToUs(), period.getToUs()),
        fields.values(),
        fields.identifiers(),
        fields.attributes(),
        period.getSensorsList().stream().map(EditCodec::read).toList());
  }
}
