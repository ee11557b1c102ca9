#!/usr/bin/env bash
# Takes three organisations with tokens, consoles and alerts through the loss of all their machines, a reinstallation, a rename, a second
# route and the move of a member's disk. After each event, every reader must get exactly the rows that were shared with it, once, consoles
# must report and alerts must fire. Exits with 0 if every check passes.
# Needs curl and the loopback ports 18080 to 18083. Environment: MESOHUB_TEST_RUN (run), which gets a folder lifetimes/; MESOHUB_JAR.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
run=${MESOHUB_TEST_RUN:-$here/run}/lifetimes
jar=${MESOHUB_JAR:-$here/../target/mesohub.jar}
# shellcheck source=test-cluster/expect.sh
. "$here/expect.sh"
[ -f "$jar" ] || { echo "lifetimes.sh: no $jar; mvn -q -Pfast package -DskipTests makes it" >&2; exit 1; }
java=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m -jar "$jar")
declare -A address=([hub]=127.0.0.1:18080 [lab]=127.0.0.1:18081 [farm]=127.0.0.1:18082 [farm2]=127.0.0.1:18083)
declare -A pid token key
# By cluster, the networks that it must read, as NAME=FILE; the file in $run/rows has their rows.
declare -A reads=([hub]='uni=uni valley@lab=valley soil@lab=soil agro@farm=agro' [lab]='valley=valley soil=soil rio=rio uni@hub=uni'
  [farm]='agro=agro uni@hub=uni valley@lab=valley')
ok='^HTTP/1.1 200'

start() { # node argument...
  "${java[@]}" serve --data "$run/$1" --listen "${address[$1]}" "${@:2}" >>"$run/$1.log" 2>&1 &
  pid[$1]=$!
  eventually "$1 is ready" "$ok" visit "$1" /health/ready
}

stop() {
  kill -KILL "${pid[$1]}" 2>/dev/null || true
  wait "${pid[$1]}" 2>/dev/null || true
  unset "pid[$1]"
}

trap 'for name in "${!pid[@]}"; do stop "$name"; done' EXIT

# The machine is lost, and an empty one takes its address.
lose() {
  stop "$1"
  rm -rf "${run:?}/$1"
  start "$1"
}

on() { MESOHUB_TOKEN=${token[$1]:-} "${java[@]}" "${@:2}" --node "${address[$1]}"; } # cluster argument...
visit() { curl --noproxy '*' -gsi -m 60 "http://${address[$1]}$2" "${@:3}"; }        # node path curl-argument...
fetch() { visit "$@" -H "Authorization: Bearer ${token[$1]}"; }

# put CLUSTER NETWORK STATION DAY: the 24 hours of a day of January 2024. Its rows are expected from now on.
put() {
  local hour
  for hour in $(seq -w 0 23); do echo "$3,2024-01-$4T$hour:00:00Z,$((10#$hour + 1)).0"; done >"$run/new.csv"
  cat "$run/new.csv" >>"$run/rows/$2"
  sed -i '1i station,time,air_temperature[degC]' "$run/new.csv"
  check "$1 stores $2/$3" "$ok" fetch "$1" "/observations?network=$2" --data-binary "@$run/new.csv" -H 'Content-Type: text/csv'
}

# Prints "equal" if a cluster's rows of 2024 are the expected ones, and else their differences.
compare() {
  local pair
  for pair in ${reads[$1]}; do sed "s/^/${pair%=*},/" "$run/rows/${pair#*=}"; done | sort >"$run/expected"
  fetch "$1" '/erddap/tabledap/observations.csv0?network,station,time,air_temperature&time<2025-01-01' |
    grep -a ',2024-' | sort | diff "$run/expected" - && echo equal
}

report() { visit "$1" "/data/report/${key[$1]}?dateutc=now&tempf=$2"; } # cluster fahrenheit

verify() { # event
  local name
  for name in hub lab farm; do
    eventually "$1: $name reads what is shared with it, once" '^equal' compare "$name"
    check "$1: $name refuses a reader without a token" '^HTTP/1.1 40[13]' visit "$name" '/stats.csv?network=home&var=air_temperature'
    check "$1: the console of $name reports" "$ok" report "$name" 68
  done
  for name in hub lab farm; do eventually "$1: the alert of $name rests" 'frost(?!.*SHED)' on "$name" alerts; done
  sleep 1 # a report replaces that of the same second
  for name in hub lab farm; do check "$1: the console of $name reports frost" "$ok" report "$name" 14; done
  for name in hub lab farm; do eventually "$1: the alert of $name fires" 'frost.*SHED' on "$name" alerts; done
  check "$1: hub's visitors read only its public network" "$ok(?!.*(ROBL|PIT|FIELD|SHED)).*FUEN" visit hub /erddap/tabledap/observations.csv?station
}

equip() {
  token[$1]=
  token[$1]=$(on "$1" token create ops --rights read,put,delete,curate,admin)
  key[$1]=$(on "$1" console create home/SHED)
  on "$1" alerts frost --set 'air_temperature < 0 Cel' --network home --resolve-after 1s --webhook http://127.0.0.1:18089/unused
}

copy_is_complete() { eventually "hub has a complete copy of soil" '^equal' compare_copy; }

compare_copy() {
  on hub get --network soil@lab --scope local --var air_temperature -f csv | tail -n +2 | wc -l |
    diff <(wc -l <"$run/rows/soil") - && echo equal
}

rm -rf "$run"
mkdir -p "$run/rows"
for name in hub lab farm; do
  start "$name"
  on "$name" cluster name "$name"
  equip "$name"
done
put hub uni FUEN 01
put lab valley ROBL 01
put lab soil PIT 01
put lab rio A610 01
put farm agro FIELD 01
on hub access publish uni
on lab peer join "$(on hub peer invite lab --share uni)" --share valley --allow forward
on lab peer share hub soil --allow copy
on farm peer join "$(on hub peer invite farm --share uni,valley)" --share agro
on hub peer copy lab soil
on lab adjust --station soil/PIT --var air_temperature --from 2024-01-01T03:00Z --to 2024-01-01T03:30Z --offset '10 Cel' --reason calibration
sed -i '/01T03:/s/4.0$/14.0/' "$run/rows/soil"
verify "at first"

echo "== lab is restored from a backup with its secrets"
on lab backup "$run/lab-backup" --with-secrets
put lab soil PIT 02
copy_is_complete
lose lab
check "the restore names what has returned" '(?=.*cluster name: lab)(?=.*tokens: ops)(?=.*home/SHED)(?=.*frost)(?=.*shares with hub)' \
  on lab restore "$run/lab-backup"
on lab access resume
eventually "the copy keeps the rows that lab has lost" 'soil\.old[0-9]+@lab' on hub peer status
check "lab needs hub's consent to take them back" 'has not agreed' on lab peer reclaim hub
on lab peer join "$(on hub peer invite lab --replace)"
check "lab takes back the day since its backup" 'reclaimed soil.* 24 were missing' on lab peer reclaim hub
verify "lab restored"

echo "== hub is restored from a backup without secrets"
on hub backup "$run/hub-backup"
lose hub
check "the restore names what is missing" 'missing:.*frost.*key' on hub restore "$run/hub-backup"
check "its public network is paused" '^HTTP/1.1 401' visit hub /erddap/tabledap/observations.csv?station
on hub access resume
for name in lab farm; do
  check "inviting $name again needs an option" '--replace' on hub peer invite "$name"
  invitation=$(on hub peer invite "$name" --replace)
  check "as does joining a partner with a new key" '--replace' on "$name" peer join "$invitation"
  on "$name" peer join "$invitation" --replace
done
verify "hub restored"

echo "== farm is restored from a backup without secrets"
on farm backup "$run/farm-backup"
lose farm
on farm restore "$run/farm-backup"
on farm access resume
on farm peer join "$(on hub peer invite farm --replace)"
verify "farm restored"

echo "== lab is reinstalled, and refilled from hub"
put lab soil PIT 03
copy_is_complete
lose lab
equip lab
on lab peer join "$(on hub peer invite lab --replace)"
on lab peer reclaim hub
on lab peer share hub soil --allow copy
: >"$run/rows/valley"
: >"$run/rows/rio"
put lab valley ROBL 04
put lab rio A610 04
on lab peer share hub valley --allow forward
copy_is_complete
verify "lab refilled"

echo "== lab renames a network"
on hub adjust --station valley@lab/ROBL --var air_temperature --from 2024-01-04T05:00Z --to 2024-01-04T05:30Z --offset '10 Cel' --reason calibration
sed '/04T05:/s/6.0$/16.0/' "$run/rows/valley" >"$run/rows/valley-at-hub"
on lab network rename valley vlinder
reads[hub]=${reads[hub]/valley@lab=valley/vlinder@lab=valley-at-hub}
reads[lab]=${reads[lab]/valley=/vlinder=}
reads[farm]=${reads[farm]/valley@/vlinder@}
verify "network renamed"
check "the former name still works behind the hub" "$ok.*ROBL" fetch farm '/stats.csv?network=valley@lab&var=air_temperature'

echo "== lab and farm add a direct link"
on farm peer join "$(on lab peer invite farm --share rio)"
reads[farm]+=' rio@lab=rio'
verify "two routes"

echo "== A member of farm moves to another disk"
guest=$(on farm token create guest --rights read)
start farm2 --join "$(on farm node invite --host 127.0.0.1)"
eventually "farm has two members" 'node2 .*(follower|leader)' on farm status
on farm token revoke guest
stop farm2
mv "$run/farm2" "$run/old-disk"
cp -r "$run/old-disk" "$run/farm2"
start farm2
verify "member moved"
for name in farm farm2; do
  check "a revoked token stays revoked at $name" '^HTTP/1.1 401' visit "$name" /stats.csv -H "Authorization: Bearer $guest"
done
