package org.mesohub.node.log;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.mesohub.format.ControlCodes;
import org.mesohub.format.JsonText;
import org.slf4j.event.KeyValuePair;

/** Writes log events to standard error as text or JSON. The format may change at any time. */
public final class StderrAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
  private static final String PATTERN =
      "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} %msg%pairs%n";

  private final PatternLayout text = new PatternLayout();
  private final BooleanSupplier json;

  public StderrAppender(BooleanSupplier json) {
    this.json = json;
  }

  @Override
  public void start() {
    text.setContext(getContext());
    text.getInstanceConverterMap().put("pairs", Pairs::new);
    text.setPattern(PATTERN);
    text.start();
    super.start();
  }

  @Override
  protected void append(ILoggingEvent event) {
    StandardError.writeEvent(
        json.getAsBoolean()
            ? JsonLines.encode(event)
            : ControlCodes.inText(text.doLayout(event)).getBytes(StandardCharsets.UTF_8));
  }

  /** Unlike {@code %kvp}, escapes values, so that a client's text cannot forge a field or line. */
  private static final class Pairs extends ClassicConverter {
    private static final Pattern PLAIN = Pattern.compile("[!-~&&[^\"=\\\\]]+");

    @Override
    public String convert(ILoggingEvent event) {
      if (event.getKeyValuePairs() == null) {
        return "";
      }
      var pairs = new StringBuilder();
      for (KeyValuePair pair : event.getKeyValuePairs()) {
        String value = String.valueOf(pair.value);
        pairs.append(' ').append(pair.key).append('=');
        pairs.append(PLAIN.matcher(value).matches() ? value : JsonText.quote(value));
      }
      return pairs.toString();
    }
  }
}
