# shellcheck shell=bash disable=SC2034,SC2154
# Builds the server if needed. Sourced by the other scripts, which set $root and use the variables and functions below.
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_SKIP_FIRST_TIME_EXPERIENCE=1 DOTNET_CLI_UI_LANGUAGE=en

# BUILT_PROGRAM names an existing build to use instead.
program="${BUILT_PROGRAM:-$root/artifacts/server/NetworkBackend.Api.dll}"

need_sdk() {
  if ! command -v dotnet >/dev/null || ! dotnet --list-sdks | grep -q '^10\.'; then
    echo "This needs the .NET 10 SDK: https://dotnet.microsoft.com/download/dotnet/10.0" >&2
    exit 1
  fi
}

# Lists the source files with their checksums. This file also runs on macOS, which has Bash 3.2 and BSD tools.
# It runs in a subshell, so that the caller's relative paths keep their meaning.
sources() (
  cd "$root" && find api grains grains.interfaces lib silo web docs deploy/demo Directory.* global.json .editorconfig BannedSymbols.txt \
    \( -name bin -o -name obj -o -path api/data -o -path api/sandbox \) -prune -o -type f -exec cksum {} + | LC_ALL=C sort
)

# Runtime settings for compilers, analyzers and servers that run for seconds: profile-guided optimisation does not pay off, and
# neither does garbage collection in the background or more often than every 64 MB. Much of their time goes into the
# just-in-time compiler, which is faster when it need not map each page of code twice.
short_lived=(DOTNET_TieredPGO=0 DOTNET_GCgen0size=0x4000000 DOTNET_gcConcurrent=0 DOTNET_EnableWriteXorExecute=0)

# Reads the SDK's output, and prints a line for each project that it has built.
show_built_projects() {
  local project arrow path
  while read -r project arrow path; do
    case "$arrow $path" in '-> '*.dll) echo "   built $project" ;; esac
  done
}

# Builds the server into a folder, optimised and without failure points. It is a Debug build, so that the tests can use most of it.
# Machine code, and generated code that binds requests, would each cost the build far more than the second that they save at a start.
publish_program() {
  env "${short_lived[@]}" dotnet publish "$root/api/api.csproj" -c Debug --self-contained false \
    -p:FailurePoints=without -p:Linter=without -p:EnableRequestDelegateGenerator=false -nodeReuse:false -v minimal -tl:off --nologo -o "$1" 2>&1
}

# Builds the server if there is no build, or its sources have changed.
build_program() {
  local stamp before folder log
  if [ -n "${BUILT_PROGRAM:-}" ]; then return; fi
  stamp="$root/artifacts/built"
  mkdir -p "$root/artifacts"
  if [ -f "$program" ] && sources | cmp -s - "$stamp"; then return; fi
  echo "Building (the first time takes a few minutes) …"
  before=$(mktemp)
  sources >"$before"
  folder=$(dirname "$program")
  rm -rf "$folder.new"
  log="$root/artifacts/build.log"
  if ! (set -o pipefail && publish_program "$folder.new" | tee "$log" | show_built_projects); then
    rm -rf "$before" "$folder.new"
    grep -E 'error' "$log" | sort -u >&2 || cat "$log" >&2
    echo "The build failed." >&2
    exit 1
  fi
  # Not written over: a running server has these files in its memory.
  rm -rf "$folder"
  mv "$folder.new" "$folder"
  mv "$before" "$stamp"
}

# Runs a maintenance command. An existing build is used even if sources have changed, because a running server may use its files.
run_errand() {
  need_sdk
  if [ -z "${BUILT_PROGRAM:-}" ] && { [ ! -f "$program" ] || [ ! -f "$root/artifacts/built" ]; }; then build_program; fi
  exec dotnet "$program" "$@"
}

# Warns if a folder belongs to another user: warn_of_owner FOLDER.
warn_of_owner() {
  if [ -e "$1" ] && [ ! -O "$1" ]; then
    echo "'$1' belongs to $(stat -c %U "$1"), but this runs as $(id -un), and only $(id -un) will be able to read the new files: run it as $(stat -c %U "$1"), or chown -R the folder afterwards." >&2
  fi
}

# Stops if an option has no value: need_value "$@".
need_value() {
  if [ $# -lt 2 ] || [ -z "$2" ]; then echo "$1 needs a value; --help says which." >&2; exit 2; fi
}

# Stops at an unknown option: refuse_option OPTION.
refuse_option() { echo "Unknown option '$1'; --help lists all options." >&2; exit 2; }
