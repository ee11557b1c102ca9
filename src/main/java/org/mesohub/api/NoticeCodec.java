package org.mesohub.api;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Audience;
import org.mesohub.observation.notice.Code;
import org.mesohub.observation.notice.Codes;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.observation.notice.Severity;
import org.mesohub.proto.v1.NoticeArgument;
import org.mesohub.proto.v1.NoticeArgument.Type;

/** Converts notices to and from {@code mesohub.v1.Notice}, whose JSON form HTTP uses too. */
public final class NoticeCodec {
  /** Also prints the default constants, so that clients need not know them. */
  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer()
          .omittingInsignificantWhitespace()
          .includingDefaultValueFields(
              Set.of(
                  org.mesohub.proto.v1.Notice.getDescriptor().findFieldByName("severity"),
                  NoticeArgument.getDescriptor().findFieldByName("type")));

  /** The gRPC trailer with the notice of a failure. */
  public static final String TRAILER = "mesohub-notice-bin";

  /** Leaves room for the status message within the 8 KiB that clients accept as trailers. */
  private static final int TRAILER_BYTES_MAX = 2_048;

  private NoticeCodec() {}

  /** The value of {@link #TRAILER}; null for a failure without a notice, or with a long one. */
  public static @Nullable String trailer(Throwable failure) {
    Notice notice = Noticed.of(failure);
    if (notice == null) {
      return null;
    }
    byte[] bytes = write(notice, Audience.COMMAND).toByteArray();
    return bytes.length > TRAILER_BYTES_MAX ? null : Base64.getEncoder().encodeToString(bytes);
  }

  /** Null if the trailer is absent or malformed: the status message then says what it would. */
  public static @Nullable Notice ofTrailer(@Nullable String value) {
    if (value == null) {
      return null;
    }
    try {
      return read(org.mesohub.proto.v1.Notice.parseFrom(Base64.getDecoder().decode(value)));
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      return null;
    }
  }

  public static List<org.mesohub.proto.v1.Notice> write(Collection<Notice> notices) {
    return notices.stream().map(notice -> write(notice, Audience.COMMAND)).toList();
  }

  public static org.mesohub.proto.v1.Notice write(Notice notice, Audience audience) {
    var message =
        org.mesohub.proto.v1.Notice.newBuilder()
            .setCode(notice.code().id())
            .setSeverity(org.mesohub.proto.v1.Notice.Severity.valueOf(notice.severity().name()))
            .setField(notice.field())
            .setStatement(notice.statement())
            .setRemedy(notice.remedy(audience));
    notice
        .arguments()
        .forEach((name, value) -> message.addArguments(write(value, audience).setName(name)));
    return message.build();
  }

  private static NoticeArgument.Builder write(Argument argument, Audience audience) {
    var message = NoticeArgument.newBuilder();
    if (argument instanceof Argument.Many many) {
      many.items().forEach(item -> message.addItems(write(item, audience)));
      return message.setType(Type.LIST);
    }
    if (argument instanceof Argument.Count count) {
      message.setType(Type.COUNT).setCount(count.value());
    } else if (argument instanceof Argument.Station station) {
      message.setType(Type.STATION);
      message.setNetwork(station.key().network()).setStation(station.key().station());
    } else if (argument instanceof Argument.Network) {
      message.setType(Type.NETWORK);
    } else if (argument instanceof Argument.Variable) {
      message.setType(Type.VARIABLE);
    } else if (argument instanceof Argument.Unit) {
      message.setType(Type.UNIT);
    } else if (argument instanceof Argument.Quantity quantity) {
      message.setType(Type.QUANTITY).setValue(quantity.value()).setUnit(quantity.unit());
      message.setVariable(quantity.variable()).setDifference(quantity.isDifference());
    } else if (argument instanceof Argument.Time time) {
      message.setType(Type.TIME).setTimeUs(time.micros());
    } else if (argument instanceof Argument.Nested nested) {
      message.setType(Type.NOTICE).setNotice(write(nested.notice(), audience));
    } else if (argument instanceof Argument.Reworded reworded) {
      message.setType(Type.NOTICE).setNotice(write(reworded.notice(), audience)).setReworded(true);
    }
    return message.setText(argument.text());
  }

  /** A JSON array. */
  public static String json(Collection<Notice> notices, Audience audience) {
    return notices.stream()
        .map(notice -> json(write(notice, audience)))
        .collect(Collectors.joining(",", "[", "]"));
  }

  /** A JSON object, with the remedy for HTTP. */
  public static String json(Notice notice) {
    return json(write(notice, Audience.URL));
  }

  private static String json(org.mesohub.proto.v1.Notice message) {
    try {
      // The printer escapes apostrophes and equals signs, which people read in these sentences.
      return new JsonObject(PRINTER.print(message)).encode();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a notice cannot be written as JSON", e);
    }
  }

  public static List<Notice> read(Collection<org.mesohub.proto.v1.Notice> messages) {
    return messages.stream().map(NoticeCodec::read).toList();
  }

  /** A notice whose code or arguments this release does not know becomes its sentence. */
  public static Notice read(org.mesohub.proto.v1.Notice message) {
    Severity severity =
        switch (message.getSeverity()) {
          case NOTE -> Severity.NOTE;
          case WARNING, UNRECOGNIZED -> Severity.WARNING;
          case ERROR -> Severity.ERROR;
        };
    var arguments = new LinkedHashMap<String, Argument>();
    message.getArgumentsList().forEach(one -> arguments.put(one.getName(), read(one)));
    Code code = Codes.named(message.getCode()).orElse(null);
    if (code != null && arguments.keySet().containsAll(code.template().names())) {
      return new Notice(code, severity, message.getField(), arguments);
    }
    String remedy = message.getRemedy().isEmpty() ? "" : "; " + message.getRemedy();
    return Notice.plain(severity, message.getStatement() + remedy).at(message.getField());
  }

  private static Argument read(NoticeArgument message) {
    String text = message.getText();
    return switch (message.getType()) {
      case TEXT, UNRECOGNIZED -> new Argument.Text(text);
      case COUNT -> new Argument.Count(message.getCount());
      case STATION ->
          new Argument.Station(new StationKey(message.getNetwork(), message.getStation()));
      case NETWORK -> new Argument.Network(text);
      case VARIABLE -> new Argument.Variable(text);
      case UNIT -> new Argument.Unit(text);
      case QUANTITY ->
          new Argument.Quantity(
              message.getValue(),
              message.getUnit(),
              message.getVariable(),
              message.getDifference(),
              text);
      case TIME -> new Argument.Time(message.getTimeUs(), text);
      case NOTICE ->
          message.getReworded()
              ? new Argument.Reworded(text, read(message.getNotice()))
              : new Argument.Nested(read(message.getNotice()));
      case LIST ->
          new Argument.Many(message.getItemsList().stream().map(NoticeCodec::read).toList());
    };
  }
}
