package org.mesohub.format.table.mapping;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.format.ReaderChecks;
import org.mesohub.format.SourceHints;

/** A mapping and the table that it is for, one after the other. */
class ColumnMappingFuzz {
  static Stream<byte[]> seeds() {
    return Stream.of(
            "station = S\ntime = D + T\ntimeFormat : dd.MM.yyyy HH:mm\nzone : Europe/Berlin\n"
                + "decimal : ,\nTMPF = x\n\0S;D;T;x\na;31.12.2018;10:00;1,5\n",
            "header : none\nwhere $1 : 1\nstation : a\ntime = $2\nTMPF = $3\nscale $3 : 0.1\n"
                + "missing $3 : 99\n\0"
                + "1 1714564800 655\n",
            "station = s\ntime = t\nvariable = v\nvalue = x\n\0s,t,v,x\na,2018-01-01T00:00Z,rh,1\n",
            "station = *\ntime = t\nTMPF = T_*\n\0t,T_a,T_b\n2018-01-01T00:00Z,1,2\n",
            "station = s\nlatitude = y\nlongitude = x\n\0s,y,x\na,1,2\n",
            "station : a\ntime = t\nzone : UTC\nair_temperature[Cel]@2 = x\n\0t,x\n2018-01-01,1\n")
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_mapping_and_table_are_rows_rejects_or_a_format_exception(byte[] input) {
    int cut = 0;
    while (cut < input.length && input[cut] != 0) {
      cut++;
    }
    String mapping = new String(input, 0, cut, StandardCharsets.UTF_8);
    byte[] table =
        java.util.Arrays.copyOfRange(input, Math.min(cut + 1, input.length), input.length);
    if (!mapping.isEmpty()) {
      ReaderChecks.readsAlikeInPieces(table, SourceHints.NONE.withMapping(mapping));
    }
  }
}
