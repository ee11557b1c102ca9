# Converts generated MesoWest files to one CSV table. Missing values become empty cells.
BEGIN { OFS = ","; print "station,time,network,SLAT,SLON,SELV,TMPF,SKNT,DRCT,GUST,PMSL,ALTI,DWPF,RELH,WTHR,P24I" }
$2 ~ /^[0-9]+\/[0-9]+$/ {
  # The 14 numbers are 9 characters wide, and a long one touches the one before.
  if (NF != 16) {
    numbers = substr($0, length($0) - 14 * 9 + 1)
    for (i = 3; i <= 16; i++) {
      $i = substr(numbers, 9 * (i - 3) + 1, 9)
      sub(/^ +/, "", $i)
    }
  }
  $2 = substr($2, 1, 4) "-" substr($2, 5, 2) "-" substr($2, 7, 2) "T" substr($2, 10, 2) ":" substr($2, 12, 2) ":00Z"
  $3 = $3 + 0
  for (i = 4; i <= NF; i++) if ($i == "-9999.00") $i = ""
  print
}
