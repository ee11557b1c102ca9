package org.mesohub.input.mqtt;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.MqttSettings.Subscription;
import org.mesohub.format.FieldNames;
import org.mesohub.format.Question;
import org.mesohub.format.ReadField;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.format.SensorRecords;
import org.mesohub.observation.ObservationBatch;

/** The rows of one message, and what the operator should know of it. */
final class Decoded implements RowSink {
  private static final int REMARKS_MAX = 24;

  final ReceivedMessage message;

  /** Null if none matches the topic. */
  final @Nullable Subscription subscription;

  final List<ObservationBatch> rows = new ArrayList<>();
  final Set<String> warnings = new LinkedHashSet<>();

  /** The ids of the stations that the subscription does not list. */
  final Set<String> unlisted = new LinkedHashSet<>();

  /** By a station id that the subscription gives, the payload's; empty if it needs none. */
  final Map<String, String> sentIds = new HashMap<>();

  /** How the fields were read, and by which version of the sensor records. */
  final List<ReadField> fields = new ArrayList<>();

  SensorRecords.Version version = SensorRecords.Version.NONE;

  boolean usesArrival;

  /** Why rows were not stored; empty if all were. */
  String fault = "";

  Decoded(ReceivedMessage message, @Nullable Subscription subscription) {
    this.message = message;
    this.subscription = subscription;
  }

  Outcome outcome() {
    return !rows.isEmpty()
        ? Outcome.STORED
        : fault.isEmpty() ? Outcome.IGNORED : Outcome.UNREADABLE;
  }

  void wrongClock() {
    usesArrival = true;
    warn("the sender's clock is not set, so the time of arrival is used; set the clock");
  }

  void fail(String cause) {
    rows.clear();
    fault = cause;
  }

  @Override
  public void batch(ObservationBatch batch) {
    rows.add(batch);
  }

  @Override
  public void reads(ReadField field) {
    fields.add(field);
  }

  @Override
  public void reject(Reject reject) {
    fault = fault.isEmpty() ? reject.reason() : fault;
  }

  @Override
  public void rejectCell(Reject reject) {
    warn("a value was not stored: " + reject.reason());
  }

  @Override
  public void warn(String text) {
    if (warnings.size() < REMARKS_MAX) {
      warnings.add(text);
    }
  }

  @Override
  public void proposed(List<String> headings, Question question) {
    if (question.column().isEmpty() || subscription == null) {
      warn(question.reason());
      return;
    }
    warn(
        FieldNames.asked(
            subscription.network(),
            question.column(),
            question.reason(),
            question.proposal(),
            question.choices().stream().map(Question.Choice::value).toList()));
  }
}
