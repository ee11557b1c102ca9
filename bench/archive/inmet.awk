# Converts INMET's yearly files to one CSV table. Rows without any value are left out. Run with LC_ALL=C.
BEGIN {
  FS = ";"
  print "station,time,lwe_thickness_of_precipitation_amount[mm]/3600s,surface_air_pressure[hPa]," \
    "surface_air_pressure_maximum[hPa]/3600s,surface_air_pressure_minimum[hPa]/3600s," \
    "integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air[kJ/m2]/3600s,air_temperature[Cel],dew_point_temperature[Cel]," \
    "air_temperature_maximum[Cel]/3600s,air_temperature_minimum[Cel]/3600s,dew_point_temperature_maximum[Cel]/3600s," \
    "dew_point_temperature_minimum[Cel]/3600s,relative_humidity_maximum[%]/3600s,relative_humidity_minimum[%]/3600s," \
    "relative_humidity[%],wind_from_direction[deg],wind_speed_of_gust[m/s],wind_speed[m/s]"
}
/^CODIGO/ { station = substr($0, index($0, ";") + 1); sub(/[;\r]+$/, "", station) }
/^[0-9][0-9][0-9][0-9]\/..\/..;.... UTC;/ {
  values = substr($0, 20)
  if (values !~ /[0-9]/) next
  sub(/;\r?$/, "", values)
  gsub(/,/, ".", values)
  gsub(/;/, ",", values)
  print station "," substr($0, 1, 4) "-" substr($0, 6, 2) "-" substr($0, 9, 2) "T" substr($0, 12, 2) ":" substr($0, 14, 2) ":00Z" values
}
