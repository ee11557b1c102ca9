package org.mesohub.query.cache;

import net.rubyeye.xmemcached.transcoders.CachedData;
import net.rubyeye.xmemcached.transcoders.PrimitiveTypeTranscoder;

/** Passes bytes to memcached unchanged; the client's default transcoder compresses large values. */
final class RawBytesTranscoder extends PrimitiveTypeTranscoder<byte[]> {
  static final RawBytesTranscoder TRANSCODER = new RawBytesTranscoder();

  private RawBytesTranscoder() {}

  @Override
  public CachedData encode(byte[] bytes) {
    return new CachedData(0, bytes);
  }

  @Override
  public byte[] decode(CachedData data) {
    return data.getData();
  }
}
