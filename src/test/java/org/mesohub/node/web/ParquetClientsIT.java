package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.SharedData;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.QueryRequest;

/** polars, and pyarrow over fsspec, read the Parquet URL of a real file. */
@Tag("slow")
class ParquetClientsIT {
  @Test
  void theyReadTheValuesOfTheSourceFile(@TempDir Path folder) throws Exception {
    Path source = SharedData.file("1.mesowest.out.gz");
    try (var node = new NodeFixture(folder.resolve("data"))) {
      node.put(Files.readAllBytes(source));
      String output =
          ClientPrograms.parquetPython(
              folder, "parquet_readers.py", "http://127.0.0.1:" + node.port(), source.toString());
      String rows = ": " + node.count(QueryRequest.newBuilder()) + " rows";
      assertThat(output)
          .contains("polars read" + rows, "polars scan" + rows, "pyarrow ranges" + rows);
    }
  }
}
