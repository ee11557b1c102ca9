package org.mesohub.grpc;

/** An upload through a follower behaves as one to the leader. */
class RelayedUploadIT extends UploadIT {
  @Override
  PublicPort made(Principals principals) throws Exception {
    return PublicPort.relayed(principals);
  }
}
