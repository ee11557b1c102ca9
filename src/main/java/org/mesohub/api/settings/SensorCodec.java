package org.mesohub.api.settings;

import com.google.protobuf.InvalidProtocolBufferException;
import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.format.ColumnText;
import org.mesohub.format.FormatException;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.internal.v1.StoredSensors;
import org.mesohub.proto.v1.RememberedAnswer;

/** The stored form of sensor records. */
final class SensorCodec {
  private SensorCodec() {}

  static StoredSensors read(RememberedAnswer answer) {
    try {
      return StoredSensors.parseFrom(answer.getRecords());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException(
          "the sensor records of table " + answer.getId() + " are unreadable", e);
    }
  }

  static SensorRecord read(StoredSensors.Sensor stored) {
    return new SensorRecord(
        stored.getHeading(),
        stored.getUnitCell(),
        stored.getIsName(),
        column(stored.getColumn()),
        stored.getScale().isEmpty() ? BigDecimal.ONE : new BigDecimal(stored.getScale()),
        stored.getTableIntervalS(),
        SensorRecord.Basis.values()[stored.getBasisValue()],
        stored.getProvisional(),
        column(stored.getFormer()));
  }

  static StoredSensors.Sensor write(SensorRecord sensor) {
    return StoredSensors.Sensor.newBuilder()
        .setHeading(sensor.heading())
        .setUnitCell(sensor.unitCell())
        .setIsName(sensor.isName())
        .setColumn(label(sensor.untimed()))
        .setScale(sensor.isScaled() ? sensor.scale().toPlainString() : "")
        .setTableIntervalS(sensor.tableSeconds())
        .setBasisValue(sensor.basis().ordinal())
        .setProvisional(sensor.isProvisional())
        .setFormer(label(sensor.former()))
        .build();
  }

  /** Whether a record can be read back, and a mapping can state it: a unit may be any text. */
  static boolean canStore(SensorRecord sensor) {
    try {
      Column column = sensor.untimed();
      return Objects.equals(column(label(column)), column)
          && (column == null
              || !sensor.basis().decides()
              || ColumnTable.parse(Target.lines(sensor, "$1")).values().containsValue(column));
    } catch (ApiException | FormatException e) {
      return false;
    }
  }

  static String label(@Nullable Column column) {
    return column == null ? "" : ColumnText.label(column);
  }

  static @Nullable Column column(String label) {
    return label.isEmpty() ? null : VariableDictionary.byLabel(label).orElse(null);
  }
}
