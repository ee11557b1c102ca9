package org.mesohub.http.body;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.erddap.DapText;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * How an interface spells its parameters and the options that all interfaces share. Every method
 * throws {@link InvalidQueryException} for a malformed query.
 */
public interface OptionSyntax {
  /** Parses the raw query of a URL, which is null if there is none. */
  Params parse(@Nullable String query);

  /** The token in the URL; empty if there is none. */
  default String token(Exchange exchange) {
    return exchange.params().get("token");
  }

  /** The value of an option such as {@code scope}; empty if it is absent. */
  default String option(Exchange exchange, String name) {
    return exchange.params().get(name.toLowerCase(Locale.ROOT));
  }

  /** What precedes the name of an option, for error messages. */
  default String prefix() {
    return "&";
  }

  /** The constraint expressions of ERDDAP's tabledap, in which options begin with a dot. */
  class Dap implements OptionSyntax {
    @Override
    public Params parse(@Nullable String query) {
      return Params.parse(query);
    }

    @Override
    public String token(Exchange exchange) {
      return DapText.token(exchange.request().query());
    }

    @Override
    public String option(Exchange exchange, String name) {
      return DapText.option(DapText.parts(exchange.request().query()), "." + name);
    }

    @Override
    public String prefix() {
      return "&.";
    }
  }
}
