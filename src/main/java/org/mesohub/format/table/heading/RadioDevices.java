package org.mesohub.format.table.heading;

import java.util.Set;
import java.util.regex.Pattern;

/** What the devices that rtl_433 receives measure, in whichever format it reports them. */
public final class RadioDevices {
  public static final String AIR = "air";

  /** Keys of thermostats, tanks and meters. */
  private static final Pattern APPLIANCE_KEY =
      Pattern.compile("setpoint_.*|depth_cm|total_m3|volume_m3|pressure_(?:PSI|psi|bar)");

  /** Grills, freezers, thermostats and meters. */
  private static final Pattern APPLIANCE =
      Pattern.compile(
          "BBQ|Meat|Maverick|Thermo[Pp]ro-T(?:P|empSpike)|Rubicson-48659|Florabest-|Gasmate-|RF-T0912"
              + "|TFA-141504|Acurite-(?:515|98[56])|Danfoss-|Watts-|Wireless-MBus");

  private static final Pattern POOL =
      Pattern.compile("Pool|Rubicson-48942|Inkbird-IBS|TFA-Marbella|Baldr-HCS528|Govee-H5310");

  private RadioDevices() {}

  /** Whether a device's temperatures and pressures are not the weather's. */
  public static boolean isAppliance(String model, String type, Set<String> keys) {
    return type.equals("TPMS")
        || APPLIANCE.matcher(model).find()
        || keys.stream().anyMatch(APPLIANCE_KEY.asMatchPredicate());
  }

  /** Whether a model that stands for several devices reports the type of a pool thermometer. */
  public static boolean isPool(String model, String sensorType) {
    return model.equals("Bresser-6in1") && sensorType.matches("3(\\.0*)?");
  }

  /** What a thermometer is in: air, water, soil, or "probe" if it is sold for both of the last. */
  public static String medium(String model, Set<String> keys) {
    if (POOL.matcher(model).find()) {
      return "water";
    }
    if (model.contains("-Soil") || (keys.contains("moisture") && !keys.contains("humidity"))) {
      return "soil";
    }
    return model.startsWith("Fineoffset-WN34") ? "probe" : AIR;
  }
}
