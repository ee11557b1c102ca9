package org.mesohub.http.wire.edr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.geom.Path2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.SiteIndex;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.StationPlace;
import org.mesohub.storage.scan.StationTimeline;

class ShapeTest {
  private static Shape area(String wkt) {
    return new Shape.Polygons(Wkt.polygons(wkt));
  }

  @Test
  void theBandOfAShapeHasEveryStationThatWasNear() {
    var random = new Random(1);
    var sites = new ArrayList<Site>();
    for (int i = 0; i < 3_000; i++) {
      double north = random.nextDouble(-90, 90);
      double east = random.nextDouble(-1, 1);
      Site site = Site.of(new StationKey("n", "S" + i)).at("" + north, "" + east, "");
      var moves = List.of(new StationPlace(0, -north, east), new StationPlace(1, north, east));
      var moved = StationTimeline.of(RecordHistory.NONE, site.description(), moves);
      sites.add(i % 10 == 0 ? site.with(site.description(), moved) : site);
    }
    for (int north = -90; north < 90; north += 7) {
      var centres = List.of(new Point(0, north), new Point(1, north + 2));
      String corners = "-1 %1$d,1 %1$d,1 %2$d,-1 %1$d".formatted(north, north + 2);
      for (Shape shape :
          List.of(new Shape.Circles(centres, 300_000), area("POLYGON((" + corners + "))"))) {
        Predicate<Site> near =
            site -> new Location(site, List.of()).during(TimeRange.ALL).anyMatch(shape::isNear);

        assertThat(SiteIndex.candidates(sites, List.of(), shape.band()))
            .hasSizeLessThan(sites.size() / 4)
            .filteredOn(near)
            .isNotEmpty()
            .isEqualTo(sites.stream().filter(near).toList());
      }
    }
  }

  @Test
  void randomPolygonsContainWhatThoseOfTheJdkDo() {
    for (int seed = 0; seed < 50; seed++) {
      var random = new Random(seed);
      var oracle = new Path2D.Double(Path2D.WIND_EVEN_ODD);
      var corners = new ArrayList<String>();
      for (int i = 0; i < 3 + seed % 9; i++) {
        double x = random.nextDouble(-20, 20);
        double y = random.nextDouble(-20, 20);
        if (i == 0) {
          oracle.moveTo(x, y);
        }
        oracle.lineTo(x, y);
        corners.add(x + " " + y);
      }
      Shape shape = area("POLYGON((" + String.join(",", corners) + "," + corners.get(0) + "))");
      for (int i = 0; i < 200; i++) {
        var point = new Point(random.nextDouble(-22, 22), random.nextDouble(-22, 22));
        assertThat(shape.contains(point))
            .as("seed %d, %s", seed, point)
            .isEqualTo(oracle.contains(point.longitude(), point.latitude()));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1,1,true",
    "0,0,true",
    "10,10,true",
    "5,10,true",
    "4,5,true",
    "5,5,false",
    "10.01,5,false",
    "-0.01,0,false",
    "20.1,0.1,true",
    "20.1,0.2,false"
  })
  void bordersAreInsideAndHolesAreNot(double x, double y, boolean inside) {
    String wkt =
        "multipolygon (((0 0,10 0,10 10,0 10,0 0), (4 4,6 4,6 6,4 6,4 4)), ((20 0,21 0,21 1,20 0)))";
    assertThat(area(wkt).contains(new Point(x, y))).isEqualTo(inside);
  }

  @Test
  void aCircleSpansTheAntimeridian() {
    var circle = new Shape.Circles(Wkt.points("POINT(179.95 0)"), 11_200);
    assertThat(circle.contains(new Point(-179.95, 0))).isTrue();
    assertThat(circle.contains(new Point(-179.94, 0))).isFalse();
  }

  @Test
  void theMembersOfAMultipointNeedNoParentheses() {
    assertThat(Wkt.points("MULTIPOINT ( (1 2), -3.5 +4e0 )"))
        .isEqualTo(List.of(new Point(1, 2), new Point(-3.5, 4)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|POLYGON or MULTIPOLYGON at character 1",
        "POINT(1 2)|POLYGON or MULTIPOLYGON",
        "POLYGON(((((((((|a longitude and a latitude",
        "POLYGON((0 0,1 0,1 1,0 1))|ends with its first",
        "POLYGON((0 0,1 0,0 0))|four or more",
        "POLYGON((0 0 5,1 0 5,1 1 5,0 0 5))|two-dimensional",
        "POLYGON((40 -111,41 -111,41 -112,40 -111))|then a latitude in -90..90",
        "POLYGON((0 0,1e999 0,1 1,0 0))|-180..180",
        "POLYGON((0 0,1 0,1 1,0 0)),x|the end"
      })
  void malformedTextIsExplained(String wkt, String expected) {
    assertThatThrownBy(() -> area(wkt))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageContaining(expected);
  }
}
