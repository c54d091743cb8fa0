# shellcheck shell=bash disable=SC2154
# Builds for the tests. Sourced by deploy/test.sh.

output=bin/Debug/net10.0

# Runs the SDK, and ends the script with its errors if it fails.
sdk() {
  if dotnet "$@" -v minimal -tl:off --nologo 2>&1 | tee "$work/build.log" | show_built_projects; then return; fi
  grep -E 'error' "$work/build.log" | sed 's/ \[[^]]*\]$//' | sort -u | head -n 40 | grep . || tail -n 20 "$work/build.log"
  record_failure
  echo "== the build failed"
  echo "0 passed, 1 failed"
  exit 1
}

# Builds with the linter or without it: build with|without SOLUTION-OR-PROJECT [OPTION…]
build() {
  local linter=$1 target=$2 began=$SECONDS
  shift 2
  echo "== building"
  sdk build "$root/$target" -p:Linter="$linter" "$@"
  echo "== built $linter the linter in $((SECONDS - began)) s"
  record_time $((SECONDS - began)) "building $linter the linter"
}

# Leaves out the system tests, whose browser driver is a large download, and what only they use.
# CI lints here, because --rest follows and would otherwise compile everything again.
build_usual() {
  local linter=without
  if [ "${CI:-}" = true ]; then linter=with; fi
  build "$linter" tests/usual.slnf
}

# Lists the files that decide what a restore does, with their checksums.
project_files() { cksum "$root"/{,tests/}Directory.* "$root"/global.json "$root"/*/*.csproj "$root"/*/*/*.csproj; }

# Builds a project for --only, and restores it only if a project file has changed since: build_quickly tests/unit
build_quickly() {
  local stamp="$root/$1/obj/restored-projects" options=()
  if project_files | cmp -s - "$stamp"; then options+=(--no-restore); fi
  # A second process of MSBuild takes longer to start than it saves, unless the contracts and all after them are compiled.
  if [ -z "$(find "$root/grains.interfaces" -name '*.cs' -newer "$stamp" -print -quit 2>&1)" ]; then options+=(-m:1); fi
  build without "$1" "${options[@]}"
  project_files >"$stamp"
}

# Builds one project of tests, without the linter: build_tests unit
build_tests() {
  # System tests start the benchmarks as a program.
  if [ "$1" = system ]; then build_quickly tests/bench; fi
  build_quickly "tests/$1"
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

# The long runs start the server hundreds of times, so it is compiled to machine code once, if that compiler is available.
# The short runs would save less than this takes.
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

# Prints the commit of the last release, from its golden files.
previous_commit() {
  find "$root/tests/Releases" -mindepth 2 -maxdepth 2 -name commit -printf '%h\n' | sort -V | tail -n 1 | sed 's,$,/commit,' | xargs -r cat
}

# Succeeds if the last release has this code's compatibility level. Only then can the two share a cluster.
has_previous_level() {
  local file=silo/Storage/Schema/Migrations.cs level='const int Form = '
  [ "$(git -C "$root" show "$(previous_commit):$file" 2>/dev/null | grep "$level")" = "$(grep "$level" "$root/$file")" ]
}

# Builds the last release for the tests of upgrades, once for each release. Sets NETWORK_TEST_PREVIOUS, or NETWORK_TEST_NO_PREVIOUS with the reason.
build_previous_release() {
  local commit folder
  [ -z "${NETWORK_TEST_PREVIOUS:-}" ] || return 0
  commit=$(previous_commit)
  folder="$root/artifacts/previous/$commit"
  if [ -e "$folder/built" ]; then
    export NETWORK_TEST_PREVIOUS="$folder/api/bin/Release/net10.0"
  elif ! git -C "$root" cat-file -e "$commit" 2>/dev/null; then
    export NETWORK_TEST_NO_PREVIOUS="this copy is no Git clone with $commit, the commit of the last release"
  elif build_commit "$commit" "$folder"; then
    export NETWORK_TEST_PREVIOUS="$folder/api/bin/Release/net10.0"
  else
    fail "the last release could not be built"$'\n'"$(grep -E 'error' "$work/previous.log" | sort -u | head -n 5)"
    export NETWORK_TEST_NO_PREVIOUS="$commit could not be built"
  fi
}

# Replaces the earlier builds beside the folder: build_commit COMMIT FOLDER
build_commit() {
  echo "== building the last release"
  rm -rf "${2%/*}"
  mkdir -p "$2"
  git -C "$root" archive "$1" | tar -x -C "$2" &&
    dotnet build "$2/api/api.csproj" -c Release -p:Linter=without -nodeReuse:false -v quiet --nologo >"$work/previous.log" 2>&1 &&
    touch "$2/built"
}

# The test of a rolling upgrade needs the last release, unless the level has risen since.
build_for_rolling_upgrade() {
  if has_previous_level; then
    build_previous_release
  else
    export NETWORK_TEST_NO_PREVIOUS="the last release has another compatibility level, and cannot share a cluster with this code"
  fi
}
