# shellcheck shell=bash disable=SC2034,SC2154,SC2317
# The mode --upgrade: how long migrations and a whole rebuild stop the service. Sourced by deploy/bench.sh.

# Prints the database of an installation as tests/bench takes it: upgrade_database NAME
upgrade_database() { if [ "$engine" = sqlite ]; then echo sqlite; else connection "$1"; fi; }

# Runs --prepare with the heap that the systemd unit allows, and prints its seconds: prepare PROGRAM NAME
# The file NAME.memory gets the highest memory use in MB.
prepare() {
  local options=(--prepare --data "$work/$2") begun pid peak
  [ "$engine" = sqlite ] || options+=(--database "$(connection "$2")")
  begun=$(date +%s%N)
  DOTNET_GCHeapHardLimit=0x30000000 dotnet "$1" "${options[@]}" >"$work/server-$2.log" 2>&1 &
  pid=$!
  while peak=$(awk '/^VmHWM/ { print int($2 / 1024) }' "/proc/$pid/status" 2>/dev/null || true) && [ -n "$peak" ]; do
    echo "$peak" >"$work/$2.memory"
    sleep 0.2
  done
  wait "$pid"
  ratio "$(($(date +%s%N) - begun))" 1000000000
}

rebuild() { # program, name
  bench request-rebuild "$work/$2" "$(upgrade_database "$2")"
  prepare "$@"
}

# Upgrades a copy of the other build's data, and compares the two builds' rebuilds.
compare_upgrades() {
  local copy=${name}_copy here there by
  cp -a "$work/$name" "$work/$copy"
  [ "$engine" = sqlite ] || sql -c "create database $copy template $name"
  here=$(prepare "$program" "$copy")
  row "upgrade from another build, $engine, $number updates" "$here s" none none
  rebuilt() { rebuild "$program" "$copy"; }
  rebuilt_by_other() { rebuild "$against" "$name"; }
  in_turn rebuilt rebuilt_by_other
  row "whole rebuild, $engine, $number updates" "$here s, $(cat "$work/$copy.memory") MB" \
    "the other build: $there s, $(cat "$work/$name.memory") MB" "$(with_spread 2) × the time"
}

time_rebuilds() {
  rebuilt() { rebuild "$program" "$name"; }
  take_turns rebuilt
  row "whole rebuild, $engine, $number updates" \
    "$(sort -g "$work/rebuilt.turns" | median) s, $(cat "$work/$name.memory") MB" none none
}

measure_upgrade() {
  local number=${updates:-$(scaled 20000 5)} earlier=${against:-$program} engine name
  for engine in sqlite postgres; do
    name=upgrade_$engine
    [ "$engine" = sqlite ] || sql -c "create database $name"
    prepare "$earlier" "$name" >/dev/null
    bench upgrade-data "$work/$name" "$(upgrade_database "$name")" "$number"
    rebuild "$earlier" "$name" >/dev/null # writes the rows that the measured rebuilds have to delete
    if [ -n "$against" ]; then compare_upgrades; else time_rebuilds; fi
  done
}
