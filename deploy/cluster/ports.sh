# shellcheck shell=bash disable=SC2034
# Chooses the ports of a cluster. Sourced by deploy/cluster.sh.

# The port for each purpose.
declare -A ports=()

# True if a socket has the port, in a state that matches the pattern: 0A is listening, 01 connected. It connects to nothing: is_taken PORT STATES
is_taken() { grep -Eqs "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F:]+ ($2) " /proc/net/tcp /proc/net/tcp6; }

check_port() {
  if is_taken "$1" 0A; then refuse "Port $1 on 127.0.0.1 is in use by another process: stop it, or choose another port with --port."; fi
}

# Gives the port to the first purpose, and the next free ones to the others. So a silo has the same address at each start: choose_ports PORT PURPOSE…
choose_ports() {
  local next=$1 purpose
  shift
  if [ "$next" = 0 ]; then
    # Below the range that Linux gives to outgoing connections, which could take the port of a process while that is down.
    next=$((10000 + RANDOM % 20000))
  else
    check_port "$next"
    ports[$1]=$((next++))
    shift
  fi
  for purpose in "$@"; do
    while is_taken "$next" '0A|01'; do next=$((next + 1)); done
    ports[$purpose]=$((next++))
  done
}
