import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Random;

/**
 * Writes invented stations with coherent weather to standard output. Arguments: the number of
 * stations for their list, and with a date and the minutes between reports, the rows of that day.
 * Every thousandth station reads 8 K high.
 */
public final class CheckLoad {
  private CheckLoad() {}

  public static void main(String[] args) throws IOException {
    try (var out = new BufferedWriter(new OutputStreamWriter(System.out, StandardCharsets.UTF_8))) {
      out.write(
          args.length == 1
              ? "network,station,latitude,longitude,elevation_m\n"
              : "network,station,time,air_temperature[Cel],dew_point_temperature[Cel],"
                  + "relative_humidity[%],altimeter_setting[hPa],wind_speed[m/s],"
                  + "lwe_thickness_of_precipitation_amount[mm]/"
                  + Integer.parseInt(args[2]) * 60
                  + "s\n");
      var places = new Random(1);
      for (int station = 0; station < Integer.parseInt(args[0]); station++) {
        double north = 30 + places.nextInt(180_000) / 1e4;
        double east = -120 + places.nextInt(450_000) / 1e4;
        int height = places.nextInt(400);
        if (args.length == 1) {
          out.write("load,S" + station + "," + (float) north + "," + (float) east + "," + height + "\n");
        } else {
          double base = 40 - 0.6 * north - 0.0065 * height + (station % 1_000 == 0 ? 8 : 0);
          writeDay(out, station, east, base, LocalDate.parse(args[1]), Integer.parseInt(args[2]));
        }
      }
    }
  }

  private static void writeDay(
      Writer out, int station, double east, double base, LocalDate date, int minutes)
      throws IOException {
    var noise = new Random(date.toEpochDay() * 1_000_003 + station);
    String start = "load,S" + station + "," + date + "T";
    for (int minute = 0; minute < 1_440; minute += minutes) {
      double day = date.toEpochDay() + minute / 1_440.0;
      double front = Math.sin(day - east / 10);
      double sun = Math.sin(2 * Math.PI * (day + east / 360));
      double dewPoint = base - 10 - (station % 1_000 == 0 ? 8 : 0) + 3 * front;
      out.write(start + two(minute / 60) + ":" + two(minute % 60) + ":00Z");
      for (double value :
          new double[] {base + 3 * front + 5 * sun, dewPoint, 55 - 15 * sun, 1_013 + 8 * front, 4}) {
        out.write("," + Math.round(10 * value + 8 * (noise.nextDouble() - 0.5)) / 10.0);
      }
      out.write(front > 0.95 ? ",0.2\n" : ",0\n");
    }
  }

  private static String two(int number) {
    return (number < 10 ? "0" : "") + number;
  }
}
