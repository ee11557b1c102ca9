package org.mesohub.weather.report;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.Strictness;
import java.nio.charset.StandardCharsets;

/** The JSON form of a report, in UTF-8: its components with names in snake case. */
public final class ReportJson {
  public static final String MEDIA_TYPE = "application/json";

  private static final Gson GSON =
      new GsonBuilder()
          .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
          .serializeNulls()
          .setStrictness(Strictness.STRICT) // Reading refuses NaN, which cannot be written.
          .disableHtmlEscaping()
          .create();

  private ReportJson() {}

  public static byte[] of(Report report) {
    return (GSON.toJson(report) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  public static Report parse(String json) {
    return GSON.fromJson(json, Report.class);
  }
}
