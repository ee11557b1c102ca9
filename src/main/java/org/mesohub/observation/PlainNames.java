package org.mesohub.observation;

/** Defines which stored columns the plain name of a variable stands for. */
public final class PlainNames {
  public static final String SINCE_LOCAL_MIDNIGHT = "precipitation_since_local_midnight";
  public static final String SINCE_0000_UTC = "precipitation_since_0000_utc";
  public static final String DIRECT_RADIATION = "surface_direct_downwelling_shortwave_flux_in_air";
  public static final String DIFFUSE_RADIATION =
      "surface_diffuse_downwelling_shortwave_flux_in_air";

  private PlainNames() {}
}
