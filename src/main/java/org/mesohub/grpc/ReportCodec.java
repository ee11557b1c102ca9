package org.mesohub.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import java.nio.charset.StandardCharsets;
import org.mesohub.proto.v1.ClimateReport;
import org.mesohub.weather.report.Report;
import org.mesohub.weather.report.ReportJson;

/** Converts between a report and its message through the JSON form, so the two cannot diverge. */
public final class ReportCodec {
  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().alwaysPrintFieldsWithNoPresence();

  private ReportCodec() {}

  public static ClimateReport write(Report report) {
    var message = ClimateReport.newBuilder();
    try {
      JsonFormat.parser().merge(new String(ReportJson.of(report), StandardCharsets.UTF_8), message);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("Report and ClimateReport have different fields", e);
    }
    return message.build();
  }

  public static Report read(ClimateReport message) throws InvalidProtocolBufferException {
    return ReportJson.parse(PRINTER.print(message));
  }
}
