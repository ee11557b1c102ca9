#!/usr/bin/env bash
# Injects and removes faults of a node's disk.
#   disk.sh full|free NODE             fills the tmpfs of the data (up.sh --disk)
#   disk.sh readonly|writable NODE     whatever would change the disk fails with EROFS (strace)
#   disk.sh failfsync|okfsync NODE     every fsync fails with EIO (strace); okfsync counts as a reboot
#   disk.sh flip-chunks NODE           one bit of every stored chunk; the node must be down
#   disk.sh scrub NODE                 the node reads all that it stores; fails when something stays corrupt
#   disk.sh compact NODE               compacts and collects garbage on all members
#   disk.sh flip-log NODE              one bit of the log; the node must be down. unflip: as it was
#   disk.sh lose|find NODE             the data folder is gone, comes back; the node must be down
#   disk.sh keep NODE                  forgets how to unflip or find
set -euo pipefail
# shellcheck source=test-cluster/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
load_cluster
[ $# -eq 2 ] || fail "expected what and a node"
number=$(nodes_of "$2")
folder=$run/node$number
data=$folder/data
need_tmpfs() { mountpoint -q "$data" || fail "the data is not on a disk of its own; make the cluster with up.sh --disk 200m (root)"; }
need_down() { ! pid_of "$number" >/dev/null || fail "node $number runs; kill.sh $number first"; }

mesohub() { inside java -XX:TieredStopAtLevel=1 -jar "$run/mesohub.jar" "$@" --node "$(address "$number")"; }

# Flips one bit in the middle of a file that matches, and prints where. The newest file is the one in use.
flip() {
  local file size offset
  file=$(find "$data" -type f "$@" -size +1k -printf '%T@ %p\n' | sort -rn | head -n 1 | cut -d' ' -f2-)
  [ -n "$file" ] || fail "node $number has no such file"
  size=$(stat -c %s "$file")
  offset=$((size / 4 + (RANDOM * 32768 + RANDOM) % (size / 2)))
  printf '%s\t%s\n' "$file" "$offset" >"$folder/flipped"
  flip_bit "$file" "$offset"
  echo "bit 0 of byte $offset of $size in ${file#"$folder"/}"
}

flip_bit() {
  local byte
  byte=$(od -An -tu1 -j "$2" -N 1 "$1" | tr -d ' ')
  printf "\\x$(printf %x $((byte ^ 1)))" | dd of="$1" bs=1 seek="$2" conv=notrunc status=none
}

# Lets system calls of the node fail: inject ERROR CALLS
inject() {
  local pid
  need_root strace
  command -v strace >/dev/null || fail "there is no strace; apt-get install strace"
  pid=$(pid_of "$number") || fail "node $number does not run"
  ! pid_in "$folder/strace.pid" >/dev/null || exit 0
  setsid strace -f -qq -e "trace=$2" -e "inject=$2:error=$1" -o /dev/null -p "$pid" </dev/null >>"$folder/strace.log" 2>&1 &
  remember_pid "$folder/strace.pid" $!
  for _ in $(seq 100); do
    grep -q '^TracerPid:[[:space:]]*[1-9]' "/proc/$pid/status" && break
    sleep 0.1
  done
  grep -q '^TracerPid:[[:space:]]*[1-9]' "/proc/$pid/status" || fail "strace does not get at node $number: see $folder/strace.log"
  echo "fails at $EPOCHREALTIME"
}

case "$1" in
  full)
    need_tmpfs
    # What dd cannot write is what is left.
    dd if=/dev/zero of="$data/filler" bs=64k status=none 2>/dev/null || true
    echo "full at $EPOCHREALTIME" ;;
  free) rm -f "$data/filler" ;;
  # A file system with files open for writing cannot be made read-only. Sockets need "write", so that does not fail; what it leaves in a file is
  # never synced.
  readonly) inject EROFS fsync,fdatasync,pwrite64,ftruncate,fallocate,rename,unlink,mkdir ;;
  failfsync) inject EIO fsync,fdatasync ;;
  writable | okfsync)
    ! pid=$(pid_in "$folder/strace.pid") || end_process "$pid" INT 5 || end_process "$pid" KILL 5
    # After an I/O error, a node starts only once the machine has rebooted. Removing its mark stands for that.
    rm -f "$folder/strace.pid" "$data"/disk-failed-* ;;
  flip-chunks)
    need_down
    # A chunk is a document {_id: its hash, b: its bytes, ...} in BSON.
    # In place: the disk may have no room for a copy.
    perl -0777 -e 'open F, "+<:raw", $ARGV[0] or die "$ARGV[0]: $!\n"; $_ = <F>;
      while (/_id\0A\0{3}[0-9a-f]{64}\0\x05b\0.{5}(.)/gs) { sysseek F, $-[1], 0 and syswrite F, $1 ^ "\1" or die "$!\n"; $n++ }
      warn "one bit of each of ", $n + 0, " chunks\n"' "$data/mongo/store.mv" ;;
  scrub) mesohub scrub --now --this ;;
  compact) mesohub compact ;;
  flip-log) need_down; flip -name 'log_*' ;;
  unflip)
    need_down
    [ -f "$folder/flipped" ] || exit 0
    IFS=$'\t' read -r file offset <"$folder/flipped"
    flip_bit "$file" "$offset"
    rm "$folder/flipped" ;;
  lose)
    need_down
    mkdir "$folder/lost"
    find "$data" -mindepth 1 -maxdepth 1 -exec mv -t "$folder/lost" {} +
    echo "the data folder is empty" ;;
  find)
    need_down
    [ -d "$folder/lost" ] || exit 0
    find "$data" -mindepth 1 -delete
    find "$folder/lost" -mindepth 1 -maxdepth 1 -exec mv -t "$data" {} +
    rmdir "$folder/lost" ;;
  keep) rm -rf "$folder/flipped" "$folder/lost" ;;
  *) fail "'$1': see the head of this script" ;;
esac
