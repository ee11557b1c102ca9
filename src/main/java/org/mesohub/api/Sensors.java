package org.mesohub.api;

import org.mesohub.proto.v1.ForgetSensorsRequest;
import org.mesohub.proto.v1.ListSensorsRequest;
import org.mesohub.proto.v1.ListSensorsResponse;
import org.mesohub.proto.v1.SetSensorsRequest;
import org.mesohub.proto.v1.SetSensorsResponse;

/** Lists and corrects what headings and fields mean. Blocks; failures are {@link ApiException}s. */
public interface Sensors {
  ListSensorsResponse list(NetworkScope scope, ListSensorsRequest request);

  /** Needs the leader. */
  SetSensorsResponse set(NetworkScope scope, String principal, SetSensorsRequest request);

  /** Needs the leader. Returns the number of records that it has removed. */
  int forget(NetworkScope scope, ForgetSensorsRequest request);
}
