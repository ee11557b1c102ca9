package org.mesohub.http.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.ApiException;
import org.mesohub.http.spool.Spool;
import org.mesohub.http.wire.table.SpillSpace;
import org.mesohub.storage.scan.InvalidQueryException;

class SpoolSpaceTest {
  @Test
  void closingFreesTheSpaceAndStopsTheWork(@TempDir Path folder) {
    var spool = new Spool(folder, 1_000, () -> 0);
    var space = new SpoolSpace(spool, "a");
    SpillSpace.File file = space.create();
    file.append(new byte[] {1, 2, 3});
    assertThat(file.read(1, 2)).containsExactly(2, 3);

    space.close();

    assertThatThrownBy(() -> file.append(new byte[1])).isInstanceOf(CancellationException.class);
    assertThatThrownBy(() -> file.read(0, 1)).isInstanceOf(CancellationException.class);
    assertThatThrownBy(space::create).isInstanceOf(CancellationException.class);
    assertThat(spool.usedBytes()).isZero();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aResponseThatCanNeverFitIsToldApartFromAFullSpool(@TempDir Path folder) {
    var spool = new Spool(folder, 1_000, () -> 0);
    SpillSpace.File first = new SpoolSpace(spool, "a").create();
    SpillSpace.File second = new SpoolSpace(spool, "b").create();
    first.append(new byte[700]);

    assertThatThrownBy(() -> first.append(new byte[200]))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageContaining("800 bytes");
    assertThatThrownBy(() -> second.append(new byte[400]))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("try again later");
    first.delete();
    second.append(new byte[400]);
    spool.close();
  }
}
