# shellcheck shell=bash disable=SC2154
# Builds for the tests. Sourced by deploy/test.sh.

output=bin/Debug/net10.0

# Runs the SDK, and ends the script with its errors if it fails.
sdk() {
  if dotnet "$@" -v minimal -tl:off --nologo 2>&1 | tee "$work/build.log" | show_built_projects; then return; fi
  grep -E 'error' "$work/build.log" | sed 's/ \[[^]]*\]$//' | sort -u | head -n 40 | grep . || tail -n 20 "$work/build.log"
  echo "== the build failed"
  echo "0 passed, 1 failed"
  exit 1
}

# Builds with the linter or without it: build with|without SOLUTION-OR-PROJECT
build() {
  local linter=$1 began=$SECONDS
  echo "== building"
  sdk build "$root/$2" -p:Linter="$linter"
  echo "== built $linter the linter in $((SECONDS - began)) s"
}

build_all() { build with NetworkBackend.sln; }

# Leaves out the system tests, whose browser driver is a large download, and what only they use.
# CI lints here, because --rest follows and would otherwise compile everything again.
build_usual() {
  local linter=without
  if [ "${CI:-}" = true ]; then linter=with; fi
  build "$linter" tests/usual.slnf
}

# Builds one project of tests, without the linter: build_tests unit
build_tests() {
  # System tests start the benchmarks as a program.
  if [ "$1" = system ]; then build without tests/bench; fi
  build without "tests/$1"
}

# Counts a failure if CSharpier would change a file.
check_format() {
  local log="$work/format.log"
  if ! (cd "$root" && dotnet tool restore) >"$log" 2>&1; then
    fail "CSharpier could not be installed: $(tail -n 1 "$log")"
  elif ! (cd "$root" && dotnet csharpier check .) >"$log" 2>&1; then
    fail 'the code is not formatted: run "dotnet csharpier format ."'$'\n'"$(grep -E '^(Error|Warning)' "$log")"
  fi
}

# Replaces the assemblies of the programs that the tests run with those in a folder. The next build undoes that.
replace_assemblies() {
  local assembly copy
  for assembly in "$1"/*.dll; do
    for copy in "$root"/{api,tests/*}/"$output/${assembly##*/}"; do
      if [ -e "$copy" ] && ! cmp -s "$assembly" "$copy"; then cp --remove-destination "$assembly" "$copy"; fi
    done
  done
}

# System tests start the server hundreds of times, so it is compiled to machine code once, if that compiler is available.
compile_to_machine_code() {
  local runtime began=$SECONDS
  runtime=$(dotnet msbuild "$root/api/api.csproj" -getProperty:NETCoreSdkPortableRuntimeIdentifier)
  if ! { ReadyToRunFor=$runtime dotnet restore "$root/api/api.csproj" --no-dependencies -v quiet --nologo &&
    ReadyToRunFor=$runtime dotnet publish "$root/api/api.csproj" --no-build -c Debug -v quiet --nologo -r "$runtime" --self-contained false \
      -p:AppendRuntimeIdentifierToOutputPath=false -o "$work/machine-code"; } >"$work/build.log" 2>&1; then
    echo "== the server could not be compiled to machine code, which makes the tests slower"
    return
  fi
  replace_assemblies "$work/machine-code"
  echo "== compiled the server to machine code in $((SECONDS - began)) s"
}

# Builds the last release from the commit in its golden files, for the upgrade test. Sets NETWORK_TEST_PREVIOUS, or NETWORK_TEST_NO_PREVIOUS with the reason.
build_previous_release() {
  local named commit
  [ -z "${NETWORK_TEST_PREVIOUS:-}" ] || return 0
  named=$(find "$root/tests/Releases" -mindepth 2 -maxdepth 2 -name commit | sort -V | tail -n 1)
  [ -n "$named" ] || { export NETWORK_TEST_NO_PREVIOUS="there is no release yet"; return 0; }
  read -r commit <"$named"
  if ! command -v git >/dev/null; then
    export NETWORK_TEST_NO_PREVIOUS="git is not installed"
  elif ! git -C "$root" cat-file -e "$commit" 2>/dev/null; then
    export NETWORK_TEST_NO_PREVIOUS="this repository does not have $commit, the commit of the last release"
  elif ! { mkdir -p "$work/previous" && git -C "$root" archive "$commit" | tar -x -C "$work/previous" \
    && dotnet build "$work/previous/api/api.csproj" -c Release -p:RunAnalyzers=false -nodeReuse:false -v quiet --nologo >"$work/previous.log" 2>&1; }; then
    fail "the last release could not be built"$'\n'"$(grep -E 'error' "$work/previous.log" | sort -u | head -n 5)"
    export NETWORK_TEST_NO_PREVIOUS="$commit could not be built"
  else
    export NETWORK_TEST_PREVIOUS="$work/previous/api/bin/Release/net10.0"
  fi
}
