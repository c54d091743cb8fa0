# shellcheck shell=bash disable=SC2154
# Starts, watches and stops the processes of a cluster. Sourced by deploy/cluster.sh, which defines start and is_ready.
# It polls: a process says only in a file that it is ready.

# By name: the id of each running process, the signal that stops it, and where its part of the log begins.
declare -A pids=() signals=() log_starts=()

# The process group of a step that the script waits for, and whether SIGUSR1 has asked for processes that have ended.
job='' is_asked=''

# Set once this script has the lock that its processes inherit.
has_lock=''

need_tools() {
  if ! hash flock setsid 2>/dev/null || ! setpriv --pdeathsig TERM true 2>/dev/null; then
    refuse "This needs flock, setsid and setpriv of util-linux 2.33 or later: install it (apt install util-linux)."
  fi
}

# Starts a process in a session of its own, so that Ctrl-C reaches only this script, which stops them in order. If the script is killed, the kernel sends
# the signal instead: launch NAME SIGNAL [OPTION OF SETPRIV…] COMMAND…
launch() {
  local name=$1
  signals[$name]=$2
  shift 2
  : >"$home/$name.out"
  touch "$home/$name.log"
  log_starts[$name]=$(($(stat -c %s "$home/$name.log") + 1))
  setsid setpriv --pdeathsig "${signals[$name]}" "$@" 8<&- </dev/null >>"$home/$name.out" 2>>"$home/$name.log" &
  pids[$name]=$!

  # Otherwise the shell prints the whole command of one that is killed.
  disown
}

is_running() { [ -n "${pids[$1]:-}" ] && kill -0 "${pids[$1]}" 2>/dev/null; }

last_words() { tail -c "+${log_starts[$1]}" "$home/$1.log" | tail -n 2 | cut -c 1-500; }

# Waits for the command that was last started in the background, and returns its exit code.
await_job() {
  local code
  job=$!

  # SIGUSR1 ends the wait, but not the command.
  while true; do
    if wait "$job"; then code=0; else code=$?; fi
    kill -0 "$job" 2>/dev/null || break
  done
  job=''
  return "$code"
}

# Waits until the processes are ready. If one ends before, the start fails: await NAME…
await() {
  local name other
  for name in "$@"; do
    until is_ready "$name"; do
      for other in "${!pids[@]}"; do
        is_running "$other" || refuse "$other has ended during the start. From '$home/$other.log':
$(last_words "$other")"
      done
      sleep 0.2
    done
  done
}

# Says what ends, and starts it again when SIGUSR1 asks for that. It never returns.
watch_processes() {
  local name names=(postgres silo-{1,2,3} gateway-{1,2})
  local -A starting=()
  [ -n "${pids[postgres]:-}" ] || names=("${names[@]:1}")
  while true; do
    for name in "${names[@]}"; do
      if [ -n "${pids[$name]:-}" ] && ! is_running "$name"; then
        echo "$name (process ${pids[$name]}) has ended. The others go on; kill -USR1 $$ starts it again."
        if [ -n "${starting[$name]:-}" ]; then last_words "$name"; fi
        unset "pids[$name]" "starting[$name]"
      elif [ -n "${starting[$name]:-}" ] && is_ready "$name"; then
        echo "$name is back, as process ${pids[$name]}."
        unset "starting[$name]"
      fi
    done
    if [ -n "$is_asked" ]; then
      is_asked=''
      for name in "${names[@]}"; do
        if is_running "$name"; then continue; fi
        echo "Starting $name …"
        start "$name"
        starting[$name]=yes

        # A silo does not start without its database, so the others wait for it.
        if [ "$name" = postgres ]; then
          until postgres_is_ready || ! is_running postgres; do sleep 0.2; done
        fi
      done
    fi
    sleep 0.5
  done
}

# Asks the processes to stop, and kills those that still run after 20 seconds: stop NAME…
stop() {
  local name tick left
  for ((tick = 0; tick <= 220; tick++)); do
    left=''
    for name in "$@"; do
      if ! is_running "$name"; then continue; fi
      left=yes
      if ((tick >= 200)); then
        kill -KILL "${pids[$name]}"
      elif ((tick % 20 == 0)); then
        # Repeated, because a process that is just starting may miss it. One that was made to hang has to run to get it.
        kill "-${signals[$name]}" "${pids[$name]}"
        kill -CONT "${pids[$name]}"
      fi
    done
    [ -n "$left" ] || return 0
    sleep 0.1
  done
} 2>/dev/null

# Waits for all that still hold the lock: the children of a stopped step, and a step that a signal met before its id was noted.
await_remaining_processes() {
  [ -n "$has_lock" ] || return 0
  exec 9<&-
  flock -w 20 "$home/processes.lock" true
}

# Each stops before what it needs. Nothing interrupts this, also not a terminal that is gone.
stop_all() {
  set +e
  trap '' INT TERM HUP QUIT PIPE USR1
  if [ -n "$job" ]; then
    kill -- "-$job" 2>/dev/null || kill "$job" 2>/dev/null
    wait "$job" 2>/dev/null
  fi
  if [ "${#pids[@]}" = 0 ]; then await_remaining_processes; return 0; fi
  echo "Stopping …" 2>/dev/null
  stop gateway-1 gateway-2
  stop silo-1 silo-2 silo-3
  stop postgres
  await_remaining_processes
  echo "Stopped. The data is in '$data'." 2>/dev/null
  return 0
}

# From here on, a command has at most one $(…): bash 5.2 fails with a syntax error if it handles a signal between two.
stop_on_signals() {
  trap stop_all EXIT
  trap 'exit 0' INT TERM HUP QUIT PIPE
  trap 'is_asked=yes' USR1
}
