# shellcheck shell=bash disable=SC2034,SC2154,SC2317
# The mode --sweep: every operation and page, at two sizes. Sourced by deploy/bench.sh.

# Starts a server on the data of the current folder's name.
start_swept() {
  local database=''
  [ "$sweep_on" = sqlite ] || database=$(connection "${folder##*/}")
  start_server "$folder" "$database"
}

copy_swept() { # from, to
  cp -a "$work/$1" "$work/$2"
  [ "$sweep_on" = sqlite ] || sql -c "create database $2 template $1"
}

add_history() { # first round, number of rounds
  start_swept
  bench sweep-fill "$address" "$folder" "$1" "$2" "$seed"
  stop_server
}

# The large server is a copy of the usual one with more history, so that both have the same addresses.
fill_swept() {
  echo "Filling …" >&2
  [ "$sweep_on" = sqlite ] || sql -c 'create database sweep_usual'
  at 2 sweep_usual add_history 0 1
  copy_swept sweep_usual sweep_large
  at 2 sweep_large add_history 1 "$(scaled 9 1)"
}

join_sweep() {
  local postmaster=0
  [ "$sweep_on" = sqlite ] || postmaster=$(head -n 1 "$work/pg/postmaster.pid")
  start_swept
  swept+=("$address,$server_pid,$postmaster")
  swept_pids+=("$server_pid")
  background_pids+=("$server_pid")
  server_pid=''
}

processor_ticks() { sed 's/.*) //' "/proc/$1/stat" | awk '{ print $12 + $13 }'; }
memory_of() { awk -v name="$2:" '$1 == name { printf "%d", $2 / 1024 }' "/proc/$1/status"; }

# Lets the servers come to rest, and prints what the large ones use meanwhile.
print_idle_use() {
  local idle server pid suffix share before=()
  idle=$(scaled 60 1)
  sleep "$idle"
  for pid in "${swept_pids[@]}"; do before+=("$(processor_ticks "$pid")"); done
  sleep "$idle"
  for ((server = 1; server < ${#swept_pids[@]}; server += 2)); do
    pid=${swept_pids[server]} suffix=''
    [ "$server" = 1 ] || suffix=', the other build'
    share=$(ratio $(($(processor_ticks "$pid") - before[server])) "$idle")
    row "processor use when idle$suffix" "$share % of a core" "budget: 1 %" "$share"
    row "memory after every feature$suffix" "$(memory_of "$pid" VmRSS) MB (at most $(memory_of "$pid" VmHWM) MB)" \
      "budget: 700 MB" "$(ratio "$(memory_of "$pid" VmRSS)" 700)"
  done
}

# The heap has the limit that .NET derives from the service's MemoryMax=1G. Another build fills, since a newer one
# can open its data.
measure_sweep() {
  local swept=() swept_pids=() results
  results=$(scaled "$root/artifacts" "$work")
  local -x NETWORK_EMPTY=true DOTNET_GCHeapHardLimit=0x30000000 DOTNET_EnableDiagnostics=0
  program=${against:-$program} fill_swept
  if [ -n "$against" ]; then
    copy_swept sweep_usual other_usual
    copy_swept sweep_large other_large
  fi
  at 2 sweep_usual join_sweep
  at 3 sweep_large join_sweep
  if [ -n "$against" ]; then
    program=$against at 4 other_usual join_sweep
    program=$against at 5 other_large join_sweep
  fi
  mkdir -p "$results"
  bench sweep "$work/sweep_usual" "$turns" "$results/sweep.tsv" "${swept[@]}"
  print_idle_use
  stop_background
}
