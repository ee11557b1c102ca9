package org.mesohub.format.generate;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;

/**
 * An invented station in the upper Duero basin of Spain.
 *
 * @param index its position in the network, which with the seed determines all else
 * @param latitude degrees, likewise the longitude
 * @param elevation metres
 */
public record MesonetStation(
    int index, String id, String name, double latitude, double longitude, int elevation) {
  static final String ZONE = "Europe/Madrid";

  private static final double SOUTH = 41.1;
  private static final double NORTH = 42.3;
  private static final double WEST = -5.0;
  private static final double EAST = -3.1;
  private static final double KM_PER_DEGREE_NORTH = 111.2;
  private static final double KM_PER_DEGREE_EAST = 83.0;

  /** Steps of the R2 sequence (Roberts 2018), which covers a square evenly at any length. */
  private static final double STEP_EAST = 0.7548776662466927;

  private static final double STEP_NORTH = 0.5698402909980532;
  private static final double JITTER = .04;

  /** The first four letters differ, because they are the id. */
  private static final List<String> NAMES =
      List.of(
          ("Valdeñuela,Peñahonda,Robledón,Castrobáñez,Fuentelirio,Torremiño,Navalcierzo,Montealbín,"
                  + "Quintanarés,Arroyolén,Villasendra,Hontanín,Páramo Llano,Cigüeñal,Olmedazo,"
                  + "Sotoluengo,Encinar del Río,Lagunaseda,Campoviejo Alto,Dehesa Brava,Ribalmendro,"
                  + "Pozoalondra,Cerro Águila,Molinar de Arriba,Zarzaluz,Tejarón,Berrocalejo Bajo,"
                  + "Álamo Solo,Majadaverde,Pradoluna,Salcedón,Nogalera del Val,Espinarejo,"
                  + "Vegamansa,Cañada Honda,Huertalba,Lomarrubia,Otero del Cierzo,Pinar de Íscara,"
                  + "Trigalón")
              .split(","));

  static MesonetStation of(Noise noise, int index) {
    double east = share(.3 + index * STEP_EAST, noise.signed(1, index));
    double north = share(.45 + index * STEP_NORTH, noise.signed(2, index));
    // The basin rises to the east, and to mountains on both sides of the river.
    double side = 2 * north - 1;
    double elevation =
        690 + 170 * east + (60 + 700 * east * east) * side * side + 110 * noise.uniform(3, index);
    String name = NAMES.get(index % NAMES.size());
    String id =
        Normalizer.normalize(name, Normalizer.Form.NFD)
            .replaceAll("[^A-Za-z]", "")
            .substring(0, 4)
            .toUpperCase(Locale.ROOT);
    int number = index / NAMES.size() + 1;
    return new MesonetStation(
        index,
        number == 1 ? id : id + number,
        number == 1 ? name : name + " " + number,
        Math.rint((SOUTH + (NORTH - SOUTH) * north) * 1e4) / 1e4,
        Math.rint((WEST + (EAST - WEST) * east) * 1e4) / 1e4,
        (int) elevation);
  }

  private static double share(double position, double jitter) {
    return JITTER + (1 - 2 * JITTER) * (position % 1) + JITTER * jitter;
  }

  /** From the centre of the region. */
  double kilometresEast() {
    return (longitude - (WEST + EAST) / 2) * KM_PER_DEGREE_EAST;
  }

  double kilometresNorth() {
    return (latitude - (SOUTH + NORTH) / 2) * KM_PER_DEGREE_NORTH;
  }
}
