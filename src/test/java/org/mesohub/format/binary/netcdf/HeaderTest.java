package org.mesohub.format.binary.netcdf;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;

class HeaderTest {
  private static final int CDF_1 = 0x43444601;
  private static final int CDF_2 = 0x43444602;

  /** No records, one unlimited dimension, one global attribute and one variable; no names. */
  private static final int[] WORDS = {
    CDF_2, 0, 10, 1, 0, 0, 12, 1, 0, 6, 0, 11, 1, 0, 1, 0, 0, 0, 6, 8, 0, 88
  };

  private static byte[] bytes(int length, int... words) {
    ByteBuffer file = ByteBuffer.allocate(length);
    file.asIntBuffer().put(words);
    return file.array();
  }

  @ParameterizedTest
  @CsvSource({
    "1, -2, has a negative number of records",
    "2, 11, is damaged at byte 16",
    "3, 1048577, declares 1048577 elements at byte 16",
    "9, 12, has values of type 12",
    "10, 524289, has an attribute that exceeds the header size limit",
    "14, 1048577, declares 1048577 elements at byte 60",
    "15, 1, names a dimension that it does not have",
    "20, -1, has a negative data offset"
  })
  void damageIsNamed(int word, int value, String message) {
    int[] words = WORDS.clone();
    words[word] = value;

    assertThatThrownBy(() -> Collected.of(bytes(4 * words.length, words)))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining("the netCDF header " + message + ": the file is damaged");
  }

  @Test
  void theBufferedHeaderIsBounded() {
    byte[] millionDimensions = bytes(Header.BYTES_MAX + 1, CDF_1, 0, 10, 1 << 20);

    assertThatThrownBy(() -> Collected.of(millionDimensions))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining("the netCDF header has more than 4194304 bytes");
  }
}
