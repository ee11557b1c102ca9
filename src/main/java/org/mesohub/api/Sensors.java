package org.mesohub.api;

import org.mesohub.proto.v1.ForgetSensorsRequest;
import org.mesohub.proto.v1.ListSensorsRequest;
import org.mesohub.proto.v1.ListSensorsResponse;
import org.mesohub.proto.v1.SetSensorsRequest;
import org.mesohub.proto.v1.SetSensorsResponse;

/** Lists and corrects what headings and fields mean. Blocks; failures are {@link ApiException}s. */
public interface Sensors {
  ListSensorsResponse list(NetworkScope scope, ListSensorsRequest request);

  /**
   * Needs the leader.
   *
   * @param curates false for a caller who may only say what a network's fields of senders mean
   */
  SetSensorsResponse set(
      NetworkScope scope, String principal, boolean curates, SetSensorsRequest request);

  /**
   * Needs the leader. Returns the number of records that it has removed.
   *
   * @param curates false for a caller who may only remove what a whole network remembers
   */
  int forget(NetworkScope scope, boolean curates, ForgetSensorsRequest request);
}
