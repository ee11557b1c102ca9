#!/usr/bin/env bash
# Writes a fixture of stored data with one release, for StoredFormatsIT to open with all later ones: a data folder after a graceful
# stop, the same after kill -9, a backup, and what that release reads from them. The data is generated.
# With PART, it holds only what this function of the script stores, as a backup.
#   deploy/fixture.sh JAR COMMIT [PART]
set -euo pipefail
[ $# -eq 2 ] || [ $# -eq 3 ] || { echo "usage: deploy/fixture.sh JAR COMMIT [PART]" >&2; exit 2; }
jar=$(readlink -f "$1")
target="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)/src/test/resources/org/mesohub/node/migration/formats/$2.zip"
work=$(mktemp -d)
node=
peer=
trap '[ -z "$peer" ] || kill -9 "$peer"; [ -z "$node" ] || kill -9 "$node"; rm -rf "$work"' EXIT
cd "$work"
mkdir -p fixture/expected

own='data: data\nfederation: {acceptDeletionsFrom: [peer]}'
mesohub() { java -XX:TieredStopAtLevel=1 -jar "$jar" "$@"; }
commands() { mesohub help --all 2>/dev/null || mesohub --help; } # releases up to 0.4.0 have no "help"

start() { # configuration
  printf 'listen: 127.0.0.1:0\ncompaction: {enabled: false}\n%b\n' "${1:-$own}" >node.yaml
  rm -f node.log && touch node.log
  java -XX:TieredStopAtLevel=1 -Xmx512m -jar "$jar" serve --config node.yaml 2>node.log &
  node=$!
  until MESOHUB_NODE=$(grep -o 'gRPC and HTTP on [0-9.:]*' node.log | grep -o '[0-9.:]*$'); do
    kill -0 "$node"
    sleep 0.2
  done
  export MESOHUB_NODE
}

stop() { # signal
  kill "-$1" "$node"
  wait "$node" 2>/dev/null || true
  node=
}

# Leaves the folders of two members, of which the second has inherited a token in a file.
invite_member() {
  cp -r data fixture/founder
  echo token-in-a-file >fixture/ops.token
  start 'data: fixture/founder\nsecurity: {tokens: [{principal: ops, tokenFile: fixture/ops.token, rights: [read, admin]}]}'
  peer=$node
  MESOHUB_JOIN=$(mesohub node invite --token token-in-a-file) start 'data: fixture/invited'
  stop TERM
  node=$peer peer=
  stop TERM
  rm fixture/ops.token
}

# Leaves copies of another cluster's rows, and a deletion of that cluster which also covers rows of this one.
push_and_delete() {
  local main=$node address=$MESOHUB_NODE
  peer=$node
  start "data: peer\ncluster: {id: peer}\npeers: [{cluster: $(sed -n 's/^cluster[.a-z]*=//p' data/node.properties), endpoints: ['$address'], push: {}}]"
  mesohub get --node "$address" --var TMPF --limit 6 -f csv | sed -E '2,$s/,[^,]*$/,56.789/' >pushed.csv
  mesohub put pushed.csv
  await_copies "$address" 6
  mesohub delete --from 2018-03-16 --to '2018-03-16 02:00' --zone UTC --yes
  await_copies "$address" 4
  stop TERM
  node=$main peer='' MESOHUB_NODE=$address
}

await_copies() { # address count
  for _ in $(seq 30); do
    [ "$(mesohub get --node "$1" -f csv | grep -c '56\.789')" != "$2" ] || return 0
  done
  echo "fixture.sh: $1 does not have $2 pushed rows" >&2
  return 1
}

# Posts rows of several sources at once, until two of them share a commit.
share_commit() {
  local minute station requests
  for minute in $(seq 10 29); do
    requests=()
    for station in $(seq 8); do
      requests+=(--next -fsS -o /dev/null "http://$MESOHUB_NODE/observations?source=logger-$station" --data-binary
        "$(printf 'network,station,time,air_temperature (degC)\nlab,L%s,2018-03-18T00:%s:00Z,1.5' "$station" "$minute")")
    done
    curl --parallel --parallel-immediate --no-progress-meter "${requests[@]:1}"
    [ -z "$(mesohub commits -f csv | cut -d, -f1 | uniq -d)" ] || return 0
  done
  echo "fixture.sh: no puts shared a commit" >&2
  return 1
}

# Stores a join, a release, and a deletion on both sides of the release.
reuse_id() {
  { echo 'network,station,time,air_temperature (degC)'; printf 'ids,%s,2018-03-18T0%s:00:00Z,10\n' A 0 A 1 B 2 A 3 B 4 B 5; } >ids.csv
  mesohub put ids.csv
  mesohub adjust -s ids/A -v air_temperature --offset '-1 Cel' --reason drift
  mesohub station rename ids/A B
  mesohub station release ids/A --from '2018-03-18 03:00'
  mesohub delete --station ids/B --from '2018-03-18 01:00' --to '2018-03-18 05:00' --yes
}

# Stores a dated list, a list that needs a page, a rename, a flag, an adjustment and a withdrawal.
edit_stations() {
  local flag=(flag -s lab/TOWER -v air_temperature --zone UTC --reason test --from '2018-03-18 01:00')
  printf '%s\n' network,station,from,name,latitude,longitude,elevation_m \
    lab,MAST,2018-01-01,Mast,40.1,-111.1,1500 lab,MAST,2018-03-18,Mast,40.2,-111.2,1600 >dated.csv
  { echo network,station,name,latitude,longitude; seq 400 | sed 's/.*/paged,P&,Paged &,41.&,-112.&/'; } >paged.csv
  { echo 'network,station,time,air_temperature (degC)'; seq 0 5 | sed 's/.*/lab,MAST,2018-03-18T0&:00:00Z,&.5/'; } >mast.csv
  mesohub put dated.csv
  mesohub put paged.csv
  mesohub put mast.csv
  mesohub station rename lab/MAST TOWER
  mesohub "${flag[@]}" --to '2018-03-18 02:00' --as bad
  mesohub adjust -s lab/TOWER -v air_temperature --from '2018-03-18 03:00' --zone UTC --offset '-1.2 Cel' --reason drift
  mesohub "${flag[@]}" --as suspect
  mesohub revert --commit "$(mesohub commits -f csv | sed -n '2s/,.*//p')" --yes
  if mesohub station --help | grep -w release >/dev/null; then
    reuse_id
  fi
  mesohub get --raw -f csv >fixture/expected/raw.csv
  mesohub get --qc mark -f csv >fixture/expected/marked.csv
}

# Names the cluster, and renames a network with a correction and a deletion.
rename_network() {
  { echo 'network,station,time,air_temperature (degC)'; printf 'former,F,2018-03-18T0%s:00:00Z,10\n' 0 1 2; } >former.csv
  mesohub put former.csv
  sed 's/,10$/,11/' former.csv | mesohub put -
  mesohub delete --network former --from '2018-03-18 02:00' --yes
  mesohub network rename former valley
  mesohub cluster name utah
}

# A partner and a token would change every read, so they get a folder of their own.
restrict_access() {
  start
  mesohub peer add farm --dial in
  mesohub peer separate farm --share valley --allow copy
  mesohub token create ops --rights read,admin >fixture/expected/token.txt
  stop KILL
  cp -r data fixture/restricted
}

# Leaves a backup of a new store that a function has filled.
separate_backup() { # function
  start "data: $1"
  "$1"
  mesohub backup "fixture/$1"
  unset MESOHUB_TOKEN
  stop TERM
}

# The records of a table with a zone, a factor and a corrected unit, and a field that holds.
sensors() {
  printf 'time,Temp,tips\n2024-02-01 12:00,28,1\n' >sensors.csv
  mesohub put sensors.csv --network lab --station A --zone +02:00 --units metric --column 'tips=rain mm * 0.2'
  mesohub sensors set lab/A Temp=degF --apply
  mesohub sensors set --network lab 'outside=air_temperature[Cel]' 'humidity=relative_humidity[%]'
  printf '%s\n' '°C,entity_id=outside,station=B value=4 1704067200000000000' '%,entity_id=humidity,station=B value=50 1704070800000000000' >held.lp
  mesohub put held.lp --network lab
}

# Values that were read by different factors, a correction by hand and a rejected row, after a restore.
meanings() {
  printf 'time,tips\n2024-02-01T00:00Z,1\n2024-02-01T01:00Z,1\n2024-02-01T02:00Z,1\nnever,1\n' >logger.csv
  mesohub put logger.csv --network lab --station A --column 'tips=rain mm * 0.2'
  printf 'time,lwe_thickness_of_precipitation_amount[mm]\n2024-02-01T01:00Z,9.5\n' | mesohub put - --network lab --station A
  mesohub sensors set lab/A 'tips=*0.5' --from 2024-02-01T02:00Z --apply
  mesohub backup before-restore
  stop TERM
  start 'data: restored'
  mesohub restore before-restore
}

# Three days of a running total, a flag of the second, and a declared wrap in the third.
days() {
  local hour
  echo 'network,station,time,precipitation_gauge_total[mm]' >days.csv
  for hour in $(seq 0 72); do
    echo "lab,A,$(date -u -d "2018-03-10 + $hour hours" +%FT%TZ),$(((40 + hour) % 100))"
  done >>days.csv
  mesohub put days.csv
  mesohub sensors gauge lab/A tipping --wrap 100mm
  mesohub flag -s lab/A -v precipitation --zone station,UTC --from 2018-03-11 --to 2018-03-12 --as bad --reason test
}

# A name, a token, a console, an alert rule, a public network and a partner.
service() {
  local address=$MESOHUB_NODE invitation
  printf 'network,station,time,air_temperature[Cel]\nuni,ROOF,2018-03-10T00:00:00Z,5\n' | mesohub put -
  mesohub cluster name hub
  mesohub token create ops --rights read,put,delete,curate,admin >fixture/expected/service-token.txt
  MESOHUB_TOKEN=$(<fixture/expected/service-token.txt)
  export MESOHUB_TOKEN
  mesohub console create uni/SHED >fixture/expected/console-key.txt
  mesohub alerts frost --set 'air_temperature < 0 Cel' --network uni --webhook http://127.0.0.1:18089/unused
  mesohub access publish uni
  invitation=$(mesohub peer invite lab --share uni --allow copy --address "$address")
  peer=$node
  start 'data: lab'
  MESOHUB_TOKEN='' mesohub peer join "$invitation"
  stop TERM
  node=$peer peer='' MESOHUB_NODE=$address
}

# A public and a private note, reason and attribute, and a private sensor.
marks() {
  printf 'time,air_temperature[Cel],wind_speed[m/s]\n2024-02-01T00:00Z,5,3\n' | mesohub put - --network lab --station A
  mesohub sensors set lab/A 'wind_speed[m/s]=private' --apply
  mesohub station set lab/A --attribute mast=steel --attribute phone=secret
  mesohub access show lab attribute:mast
  mesohub station note lab/A mown --public
  mesohub station note lab/A secret
  mesohub flag -s lab/A -v air_temperature --from 2024-02 --zone UTC --as suspect --reason frost --public
  mesohub adjust -s lab/A -v air_temperature --from 2024-02 --zone UTC --offset '1 Cel' --reason secret
}

# Three hours of rain, and a flag of the second that reaches into the third.
flags() {
  printf '%s\n' 'time,lwe_thickness_of_precipitation_amount[mm]/3600s' 2024-02-01T07:00Z,3 2024-02-01T08:00Z,22 2024-02-01T09:00Z,5 |
    mesohub put - --network lab --station A
  mesohub flag -s lab/A -v precipitation --from 2024-02-01T08:00Z --to 2024-02-01T08:30Z --as bad --reason test
}

# A drift, an estimate that replaces a value, and one of a day without rows.
estimates() {
  printf '%s\n' 'time,air_temperature[Cel]' 2024-02-01T06:00Z,5.0 2024-02-01T12:00Z,9.0 2024-02-01T18:00Z,45.0 |
    mesohub put - --network lab --station A
  mesohub adjust -s lab/A -v air_temperature --from 2024-02-01 --to 2024-02-02 --zone UTC --offset '0 Cel' --offset-end '-2 Cel' --reason test
  mesohub estimate -s lab/A -v air_temperature --at 2024-02-01T18:00Z --value '6 Cel' --reason test
  mesohub estimate -s lab/A -v precipitation --at 2024-02-02 --zone UTC --value 12mm --reason test
}

# A shift with a flag that follows it, an approval, and a row that is set aside.
review() {
  local header='time,air_temperature[Cel]'
  printf '%s\n' "$header" 2024-02-01T06:00Z,5.0 2024-02-01T12:00Z,9.0 2024-02-01T18:00Z,45.0 |
    mesohub put - --network lab --station A --source logger
  mesohub flag -s lab/A -v air_temperature --from 2024-02-01T18:00Z --to 2024-02-01T18:30Z --as bad --reason test
  mesohub shift -s lab/A --from 2024-02-01 --to 2024-02-02 --zone UTC --by -1h
  mesohub approve -s lab/A --from 2024-02-01 --to 2024-02-02 --zone UTC
  printf '%s\n' "$header" 2024-02-01T05:00Z,4.0 | mesohub put - --network lab --station A --source late
}

# A delivery that has sent one row, and lacks a second. Its folder is removed at once.
deliveries() {
  mkdir /tmp/mesohub-delivered
  printf '%s\n' 'time,air_temperature[Cel]' 2024-02-01T06:00Z,5.0 | mesohub put - --network lab --station A
  mesohub deliver set feed --network lab --every 1d --from 2024 --column T=temp --units us --to file:/tmp/mesohub-delivered --test
  rm -r /tmp/mesohub-delivered
  printf '%s\n' 'time,air_temperature[Cel]' 2024-01-15T06:00Z,10.0 | mesohub put - --network lab --station A
}

# A token of a group and one that soon expires. Their secrets are in the fixture.
limits() {
  printf '%s\n' 'station,time,air_temperature[Cel]' A,2024-02-01T06:00Z,5.0 B,2024-02-01T06:00Z,9.0 | mesohub put - --network lab
  mesohub station set lab/A --attribute grower=miller
  MESOHUB_TOKEN=$(mesohub token create ops --rights read,admin)
  export MESOHUB_TOKEN
  mesohub token create miller --rights read --group grower=miller >fixture/group.token
  mesohub token create guest --rights read --expires 1min >fixture/expired.token
}

# Numbers with and without trailing zeros, and the extremes of their hours, in one chunk.
decimals() {
  awk 'BEGIN {
    print "station,time,air_temperature[Cel],air_temperature_maximum[Cel]/3600s,air_temperature_minimum[Cel]/3600s"
    for (hour = 0; hour < 24; hour++) {
      value = hour * 7 % 24 / 2 - 3
      low = hour == 0 || value < before ? value : before
      high = hour == 0 || value > before ? value : before
      printf "A,2024-02-01T%02d:00Z,%s,%s,%s\n", hour, hour == 0 ? "-3.00" : value, high, hour == 5 ? "" : low
      before = value
    }
  }' >fixture/expected/decimals.csv
  mesohub put fixture/expected/decimals.csv --network lab
}

# Also leaves a killed folder whose log, after its last snapshot, gives up a lost day and follows a peer's revert.
lost() {
  local config='data: lost\ncluster: {id: main}\nfederation: {acceptDeletionsFrom: [peer]}' header='network,station,time,air_temperature[Cel]'
  local address offset
  stop TERM
  rm -r lost
  start "$config"
  { echo "$header"; seq 0 9 | sed 's/.*/lab,A,2018-03-16T0&:00:00Z,&.5/'; } | mesohub put -
  mesohub compact
  stop TERM
  for offset in $(grep -abo MHCK lost/mongo/store.mv | cut -d: -f1); do
    printf LOST | dd of=lost/mongo/store.mv bs=1 seek=$((offset + 8)) conv=notrunc status=none
  done
  start "$config"
  { echo "$header"; seq 0 9 | sed 's/.*/lab,A,2018-03-17T0&:00:00Z,&.5/'; } | mesohub put -
  mesohub scrub --now || true # it reports the damage
  mesohub repair --drop-damaged --yes
  address=$MESOHUB_NODE peer=$node
  start "data: peer\ncluster: {id: peer}\npeers: [{cluster: main, endpoints: ['$address'], push: {}}]"
  printf '%s\n' "$header" lab,B,2018-03-17T00:00Z,56.789 | mesohub put - --source right
  printf '%s\n' "$header" lab,B,2018-03-17T01:00Z,56.789 | mesohub put - --source wrong
  await_copies "$address" 2
  mesohub revert --source wrong --yes
  await_copies "$address" 1
  stop TERM
  node=$peer peer='' MESOHUB_NODE=$address
  mesohub get --qc keep -f csv >fixture/expected/get.csv
  stop KILL
  cp -r lost fixture/killed
  start "$config"
}

pack() {
  rm -f fixture/*/spare fixture/*/raft/*/in_use.lock # ballast, and the name of this machine
  mkdir -p "$(dirname "$target")"
  rm -f "$target"
  jar --create --no-manifest --file "$target" -C fixture .
}

if [ $# -eq 3 ]; then
  separate_backup "$3"
  pack
  exit
fi

mesohub generate -q --stations 6 --networks 2 --interval 60 --days 2 --daily -o first
mesohub generate -q --stations 6 --networks 2 --interval 60 --days 1 --daily --from 2018-03-18 -o second
printf '# id,name,mesonet,lat,lon,elevation,agl,cit,state,country,active\nROOF,Roof,lab,40.5,-111.5,1400,2,null,UT,US,true\n' >stations.csv
seq 1000 >object.txt

start
mesohub put first/* --licence CC0-1.0
mesohub put stations.csv
mesohub put --object object.txt --id notes/
mesohub compact
stop TERM
start
mesohub put second/*
mesohub get --var TMPF --limit 3 -f csv | sed -E '2,$s/,[^,]*$/,12.34/' >corrections.csv
mesohub put corrections.csv
mesohub delete --from '2018-03-17 06:00' --to '2018-03-17 12:00' --yes
push_and_delete
if commands | grep -w revert >/dev/null; then
  mesohub get --from 2018-03-18 --var TMPF --limit 3 -f csv | sed -E '2,$s/,[^,]*$/,98.76/; $s/:00Z/:01Z/' >wrong.csv
  mesohub put wrong.csv
  if mesohub revert --help | grep -e --all-sources >/dev/null; then
    head -n 2 wrong.csv >repeated.csv
    mesohub put repeated.csv
    share_commit
  fi
  mesohub revert --source wrong.csv --yes
fi
if commands | grep '^  network ' >/dev/null; then
  rename_network
fi
if commands | grep -w adjust >/dev/null; then
  edit_stations
fi
mesohub backup fixture/backup
mesohub get --qc keep -f csv >fixture/expected/get.csv
mesohub get --history -f csv >fixture/expected/history.csv
mesohub stations -f csv >fixture/expected/stations.csv
cp object.txt fixture/expected/
stop KILL
cp -r data fixture/killed
start
stop TERM
cp -r data fixture/graceful
if mesohub serve --help | grep -e --join >/dev/null; then
  invite_member
fi
if commands | grep '^  token ' >/dev/null; then
  restrict_access
fi
if commands | grep '^  sensors ' >/dev/null; then
  separate_backup sensors
  separate_backup days
  separate_backup service
fi
if mesohub put --help | grep -e --replace-all >/dev/null; then
  separate_backup meanings
fi
if mesohub flag --help | grep -e --public >/dev/null; then
  separate_backup marks
  separate_backup flags
fi
if commands | grep '^  estimate ' >/dev/null; then
  separate_backup estimates
fi
if commands | grep '^  approve ' >/dev/null; then
  separate_backup review
fi
if mesohub token create --help | grep -e --expires >/dev/null; then
  separate_backup limits
fi
if commands | grep '^  deliver ' >/dev/null; then
  separate_backup deliveries
fi
separate_backup decimals
pack
