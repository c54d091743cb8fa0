#!/usr/bin/env bash
# Creates a network of a given size through the API of a running server. If it is interrupted, run it again to continue.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/deploy/program.sh"

usage() {
  cat <<'TEXT'
bash deploy/load.sh [--centres 50] [--members 500] [--updates 2000] [--seed 1]
                    [--address http://127.0.0.1:8080] [--key-file ./data/operator.key]

Creates centres, member organisations, networks with their memberships, and updates: in several languages, for
some topics and networks, some joint, some for members only, some revised, some withdrawn. The same seed and
size give the same network. After an interruption, run it again: it continues without duplicates. With a
larger size it adds what is missing. N updates are spread over 5 plus the square root of N centres, or over all
if there are fewer. In that case, keep --centres the same when you run it again with more updates.

The data cannot be removed again.

The server returns 429 above its rate limits, and this script waits as long as the response says. To load faster,
start a server without limits, on your own machine only:

    NETWORK_READS_PER_MINUTE=0 NETWORK_WRITES_PER_MINUTE=0 bash deploy/run.sh --empty
TEXT
}

address=http://127.0.0.1:8080 key_file=./data/operator.key centres=50 members=500 updates=2000 seed=1
while [ $# -gt 0 ]; do
  case "$1" in
    --help) usage; exit 0 ;;
    --centres | --members | --updates | --seed)
      case "${2:-}" in '' | *[!0-9]*) echo "$1 takes a number." >&2; exit 2 ;; esac
      declare "${1#--}=$2"; shift 2 ;;
    --address) address=${2:?--address takes an address}; shift 2 ;;
    --key-file) key_file=${2:?--key-file takes a file}; shift 2 ;;
    *) usage >&2; exit 2 ;;
  esac
done
[ -r "$key_file" ] || { echo "$key_file is unreadable: give the file of the operator's key with --key-file." >&2; exit 2; }

need_sdk
if ! log=$(dotnet build "$root/tests/bench/bench.csproj" -c Release -nodeReuse:false -v quiet --nologo 2>&1); then
  printf '%s\n' "$log" | grep -E 'error' | sort -u >&2
  echo "The build failed." >&2
  exit 1
fi
exec dotnet "$root/tests/bench/bin/Release/net10.0/NetworkBackend.Bench.dll" load "$address" "$key_file" "$centres" "$members" "$updates" "$seed"
