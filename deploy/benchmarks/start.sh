# shellcheck shell=bash disable=SC2034,SC2154,SC2317
# The mode --start: how long people wait after a start. Sourced by deploy/bench.sh.

# The time until a new server responds, with the demo network: the median of five starts on each database.
measure_start() {
  local database each times
  for database in sqlite postgres; do
    times=()
    for each in $(seq "$turns"); do
      if [ "$database" = postgres ]; then sql -c "create database start$each"; start_server "$work/start-$database-$each" "$(connection "start$each")"; else start_server "$work/start-$database-$each"; fi
      times+=("$first_answer")
      stop_server
    done
    first_answer=$(printf '%s\n' "${times[@]}" | sort -n | median)
    row "first response of a new server, $database" "$first_answer ms" "budget: 3,000 ms" "$(ratio "$first_answer" 3000)"
  done
  # Building the archives takes minutes. BUILT_PACKAGES names a folder that package.sh has filled instead.
  if [ -z "$tiny" ] || [ -n "${BUILT_PACKAGES:-}" ]; then compare_archives; fi
}

# The start from the archive that is compiled ahead, compared with the portable one.
compare_archives() {
  local packages=${BUILT_PACKAGES:-$work/packages} archive here there by
  [ -n "${BUILT_PACKAGES:-}" ] || bash "$root/deploy/package.sh" --to "$packages" >&2
  archive=$(compgen -G "$packages/*-linux-x64.tar.gz" | sort -V | tail -n 1)
  mkdir "$work/compiled" "$work/portable"
  tar -xzf "$archive" --strip-components 1 -C "$work/compiled"
  tar -xzf "${archive%-linux-x64.tar.gz}.tar.gz" --strip-components 1 -C "$work/portable"
  first_response() (
    trap stop_server EXIT
    program="$work/$1/NetworkBackend.Api.dll" start_server "$(mktemp -d "$work/start.XXXXXX")"
    echo "$first_answer"
  )
  compiled() { first_response compiled; }
  portable() { first_response portable; }
  in_turn compiled portable
  row "first response from the archive for Linux x64, sqlite" "$here ms" "portable archive: $there ms" \
    "$(with_spread) × the time"
}
