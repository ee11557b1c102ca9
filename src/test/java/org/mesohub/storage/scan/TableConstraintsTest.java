package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.DoublePredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.http.wire.erddap.TableRequest;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;

/** The engine filters stored values before a table does, and must keep every row that it shows. */
class TableConstraintsTest {
  private static final Map<String, List<String>> STORED_UNITS =
      Map.of(
          "air_temperature", List.of("Cel", "[degF]", "K"),
          "wind_speed", List.of("m/s", "[kn_i]", "km/h"));

  /** Whole numbers have the largest rounding errors once they are converted. */
  private static World world(String variable) {
    var random = new Random(1);
    var versions = new ArrayList<Version>();
    for (String unit : STORED_UNITS.get(variable)) {
      for (int i = 0; i < 40; i++) {
        int value = random.nextInt(90) + (unit.equals("K") ? 240 : 0);
        boolean binary = i % 2 == 0;
        var column =
            new Column(variable, "", 0, 0, unit, binary ? ValueKind.FLOAT32 : ValueKind.DECIMAL);
        Object cell = binary ? (Object) (float) value : new Decimal(value, 0);
        var key = new RowKey(World.STATIONS.get(0), versions.size() * World.MINUTE);
        versions.add(new Version(key, Map.of(column, cell), Origin.local("", "")));
      }
    }
    return World.of(versions);
  }

  private static List<String> values(World world, String query) {
    TableRequest request = Tables.request(query);
    Answer answer = new QueryEngine(world).open(world.state(), request.tableQuery());
    return Tables.read(request, answer).csv().lines().toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"metric", "english"})
  void everyValueThatATableShowsIsFoundByAConstraintOnIt(String units) {
    for (String variable : STORED_UNITS.keySet()) {
      World world = world(variable);
      String query = variable + "&.qc=keep&.units=" + units;
      List<String> all = values(world, query);
      assertThat(all).hasSize(120);
      for (String shown : all) {
        double bound = Double.parseDouble(shown);
        Map<String, DoublePredicate> operators =
            Map.of("=", x -> x == bound, "<=", x -> x <= bound, ">=", x -> x >= bound);
        operators.forEach((operator, test) ->
            assertThat(values(world, query + "&" + variable + operator + shown))
                .as("%s %s %s", query, operator, shown)
                .isEqualTo(
                    all.stream().filter(one -> test.test(Double.parseDouble(one))).toList()));
      }
    }
  }

  @Test
  void aConstraintInAnotherUnitReachesTheEngine() {
    World world = world("air_temperature");
    TableRequest request = Tables.request("air_temperature&air_temperature>95&.units=english");

    Tables.Table table =
        Tables.read(request, new QueryEngine(world).open(world.state(), request.tableQuery()));

    assertThat(table.rowsRead()).isBetween(table.csv().lines().count(), 60L).isPositive();
  }
}
