package org.mesohub.grpc.wire;

import org.mesohub.api.ApiException;

/** Creates the INVALID failure for a malformed request. */
public final class Invalid {
  private Invalid() {}

  /**
   * @param message names the field and its valid values
   */
  public static ApiException invalid(String message) {
    return new ApiException(ApiException.Reason.INVALID, message);
  }
}
