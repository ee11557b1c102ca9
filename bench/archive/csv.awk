# Converts generated MesoWest files to one CSV table. Missing values become empty cells.
BEGIN { OFS = ","; print "station,time,network,SLAT,SLON,SELV,TMPF,SKNT,DRCT,GUST,PMSL,ALTI,DWPF,RELH,WTHR,P24I" }
NF == 16 && $1 != "STN" {
  $2 = substr($2, 1, 4) "-" substr($2, 5, 2) "-" substr($2, 7, 2) "T" substr($2, 10, 2) ":" substr($2, 12, 2) ":00Z"
  $3 = $3 + 0
  for (i = 4; i <= NF; i++) if ($i == "-9999.00") $i = ""
  print
}
