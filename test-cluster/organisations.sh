#!/usr/bin/env bash
# Connects three organisations with the commands of docs/operations/federation.md, and checks ownership, shares, outages and the common
# view. hub and farm allow anonymous reads; lab requires tokens and is behind NAT. Exits with 0 if every check passes.
# Needs root, ip, iptables and curl. Environment: MESOHUB_TEST_RUN (run), which gets a folder organisations/; MESOHUB_JAR.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
run=${MESOHUB_TEST_RUN:-$here/run}/organisations
jar=${MESOHUB_JAR:-$here/../target/mesohub.jar}
# shellcheck source=test-cluster/nat.sh
. "$here/nat.sh"
# shellcheck source=test-cluster/expect.sh
. "$here/expect.sh"
[ -f "$jar" ] || { echo "organisations.sh: no $jar; mvn -q -Pfast package -DskipTests makes it" >&2; exit 1; }
can_private || { echo "organisations.sh: it needs root, ip and iptables" >&2; exit 1; }
java=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m -jar "$jar")
declare -A space=([hub]=mh-fed [farm]=mh-fed [lab]=mh-lab)
declare -A address=([hub]=10.78.0.1:8080 [farm]=10.78.0.1:8081 [lab]=127.0.0.1:8080)
declare -A token=([hub]=token-of-hub-operator [farm]=token-of-farm-operator [lab]="")
declare -A pid

start() {
  ip netns exec "${space[$1]}" "${java[@]}" serve --config "$run/$1.yaml" >>"$run/$1.log" 2>&1 &
  pid[$1]=$!
}

stop() {
  kill -KILL "${pid[$1]}" 2>/dev/null || true
  wait "${pid[$1]}" 2>/dev/null || true
  unset "pid[$1]"
}

trap 'for name in "${!pid[@]}"; do stop "$name"; done; drop_spaces' EXIT

# on CLUSTER ARGUMENT...: the command line of a cluster's operator.
on() { ip netns exec "${space[$1]}" env MESOHUB_TOKEN="${token[$1]}" "${java[@]}" "${@:2}" --node "${address[$1]}"; }

# visit CLUSTER PATH [CURL_ARGUMENT...]: an anonymous request. Prints the headers and the body.
visit() { ip netns exec "${space[$1]}" curl --noproxy '*' -gsi -m 60 "http://${address[$1]}$2" "${@:3}"; }

# The same as the operator.
fetch() { visit "$@" -H "Authorization: Bearer ${token[$1]}"; }

# put CLUSTER NETWORK STATION LATITUDE CELSIUS: hourly rows of the last three hours, and of those two days earlier.
put() {
  local hours
  echo 'network,station,time,latitude,longitude,air_temperature[degC]' >"$run/rows.csv"
  for hours in 50 49 48 2 1 0; do echo "$2,$3,$(date -u -d "$hours hours ago" +%FT%H:00:00Z),$4,10,$5"; done >>"$run/rows.csv"
  check "$1 stores $2/$3" "$ok" fetch "$1" /observations --data-binary "@$run/rows.csv" -H 'Content-Type: text/csv'
}

own_requests() {
  local path
  for path in "$(rows uni)" "$(rows uni)&time%3E=now-2hours" '/stats.csv?network=uni&var=air_temperature&every=day' \
    '/v2/stations/latest?stid=FUEN' "/report.json?station=FUEN&month=$month" '/plot.png?station=FUEN' /erddap/info/index.csv /edr/collections; do
    check "$1: hub serves $path" "$ok" fetch hub "$path"
  done
  check "$1: farm serves its own rows" "$ok.*FIELD" fetch farm "$(rows agro)"
  check "$1: lab's rows are reported missing" '^HTTP/1.1 503.*lab' fetch hub "$(rows valley)"
  check "$1: also behind the hub" '^HTTP/1.1 503' fetch farm "$(rows valley)"
}

all='/erddap/tabledap/observations.csv?network,station,air_temperature'
rows() { echo "$all&network=%22$1%22"; }
month=$(date -u -d "49 hours ago" +%Y-%m)
ok='^HTTP/1.1 200'
refused='^HTTP/1.1 40[134]'

rm -rf "$run"
mkdir -p "$run"
drop_spaces
make_spaces
for name in hub farm lab; do
  printf 'data: %s/%s\nlisten: %s\n' "$run" "$name" "${address[$name]}" >"$run/$name.yaml"
  if [ "$name" = lab ]; then
    echo 'networks: {descriptions: [{network: valley, institution: Valley Laboratory, licence: CC-BY-NC-4.0}]}'
  else
    echo "security: {anonymous: [read], tokens: [{principal: ops, token: ${token[$name]}, rights: [read, put, delete, curate, admin]}]}"
  fi >>"$run/$name.yaml"
  start "$name"
done
for name in hub farm lab; do eventually "$name is ready" "$ok" visit "$name" /health/ready; done
token[lab]=$(on lab token create ops --rights read,put,delete,curate,admin)
put hub default ROOF 60.2 -14
put farm default ROOF 37.4 17
put hub uni FUEN 40.1 5
put lab valley ROBL 40.2 6
put farm agro FIELD 40.3 7

echo "== Invitations"
on hub cluster name hub
invitation=$(on hub peer invite lab --share uni)
on lab peer join "$invitation" --share valley
check "an invitation is for one use" 'already used' on farm peer join "$invitation"
on farm peer join "$(on hub peer invite farm --share uni,default)" --share agro,default
check "hub reads lab through NAT" 'valley@lab,ROBL,6' fetch hub "$(rows valley)"
check "lab reads hub" 'uni@hub,FUEN,5' fetch lab "$(rows uni)"

echo "== Two stations default/ROOF"
on farm adjust --station default/ROOF --var air_temperature --offset '5 Cel' --from now-3d --reason calibration
check "hub reads its own values" "$ok(?!.*ROOF,(?!-14)).*default,ROOF,-14" fetch hub "$(rows default)"
check "and farm's under a qualified name" "$ok(?!.*ROOF,(?!22)).*default@farm,ROOF,22" fetch hub "$(rows default@farm)"

echo "== Only named networks are shared"
put lab soil PIT 40.4 8
check "hub does not read a new network" "$ok(?!.*PIT).*ROBL" fetch hub "$all"
check "hub's visitors read nothing of lab" "$ok(?!.*(PIT|ROBL)).*FUEN" visit hub "$all"
check "nor does farm" "$ok(?!.*(PIT|ROBL)).*FUEN" fetch farm "$all"
on lab peer share hub valley --allow forward,anonymous
on hub peer share farm valley --allow anonymous
eventually "farm's visitors read what was passed on for them" "$ok(?!.*PIT).*valley@lab,ROBL,6" visit farm "$all"
on lab peer share hub soil
check "hub reads a network once it is shared" 'soil@lab,PIT,8' fetch hub "$(rows soil)"
on lab peer unshare hub soil
within 10 "and no longer afterwards" '^HTTP/1.1 503(?!.*PIT).*soil@lab. is not shared' fetch hub "$(rows soil@lab)"

echo "== One view"
eventually "the overview has all clusters" "$ok(?=.*cluster)(?=.*FUEN)(?=.*ROBL)(?=.*FIELD)" fetch hub '/overview.csv?scope=all'
check "lab's credit travels two hops" "$ok(?=.*Valley Laboratory)(?=.*CC-BY-NC-4.0)" visit farm /edr/collections

echo "== A spoke is switched off"
stop lab
eventually "status shows it" 'peer down +lab' on hub status
own_requests "without lab"
stop hub
start hub
eventually "hub is back" 'uni@hub,FUEN,5' fetch farm "$(rows uni)"
own_requests "after a restart"
start lab
eventually "lab reconnects" 'valley@lab,ROBL,6' fetch farm "$(rows valley)"

echo "== Revocation"
guest=$(on lab token create guest --rights read --network valley)
check "a token reads its network" "$ok(?!.*PIT).*ROBL" visit lab "$all" -H "Authorization: Bearer $guest"
on lab token revoke guest
check "a revoked one reads nothing" "$refused" visit lab "$all" -H "Authorization: Bearer $guest"
check "nor does a caller without one" "$refused" visit lab "$all"
on hub peer remove lab
within 10 "a removed partner reads nothing" '^HTTP/1.1 [45](?!.*FUEN,5)' fetch lab "$(rows uni@hub)"
check "and keeps its own rows" 'valley,ROBL,6' fetch lab "$(rows valley)"
on hub peer status
