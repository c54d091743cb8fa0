# shellcheck shell=bash disable=SC2154
# Builds for the tests. Sourced by deploy/test.sh.
# MSBuild needs several seconds to find out that a project is unchanged. So each build notes its inputs in artifacts/inputs.

inputs="$root/artifacts/inputs"
output=bin/Debug/net10.0

# Each comes after those that it references.
all_projects=(lib/generators grains.interfaces lib/html lib/places lib/formats grains silo lib/offering-lists web api clients/dotnet
  tests/bench tests/shared tests/unit tests/integration tests/system)

# Prints the projects that one references, also indirectly, in the order of building: references_of tests/unit
references_of() {
  local project found=" $1 " i reference
  for ((i = ${#all_projects[@]} - 1; i >= 0; i--)); do
    project=${all_projects[i]}
    [[ $found = *" $project "* ]] || continue
    while read -r reference; do found+="$reference "; done < <(cd "$root/$project" &&
      { sed -n 's,.*<ProjectReference Include="\(.*\)/[^/]*csproj".*,\1,p' ./*.csproj; if grep -q 'IsTestProject>true' ./*.csproj; then echo ../shared; fi; } |
      xargs -r realpath --relative-to="$root")
  done
  for project in "${all_projects[@]}"; do
    if [ "$project" != "$1" ] && [[ $found = *" $project "* ]]; then echo "$project"; fi
  done
}

list_files() { (cd "$root" && find "$@" \( -name bin -o -name obj \) -prune -o -type f -printf '%p %T@ %s\n' 2>/dev/null | LC_ALL=C sort); }

# Lists what a restore depends on.
package_inputs() { (cd "$root" && list_files global.json Directory.* tests/Directory.* ./*/*.csproj clients/*/*.csproj lib/*/*.csproj tests/*/*.csproj); }

# Lists a project's own files, and those that it takes from elsewhere.
source_inputs() {
  local others=()
  case "$1" in
    api) others=(docs deploy/demo) ;;
    tests/shared) others=(tests/bench/Loading) ;;&
    tests/*) others+=(tests/Directory.Build.props tests/Directory.Build.targets tests/BannedSymbols.txt tests/shared/xunit.runner.json) ;;
  esac
  list_files "$1" "${others[@]}" global.json Directory.Build.props Directory.Build.targets Directory.Packages.props .editorconfig BannedSymbols.txt
}

# Lists a project's own assembly, and the reference assemblies that it was compiled against. These stay the same when only the bodies
# of methods change.
built_inputs() {
  local project files=("$root/$1"/obj/Debug/*/NetworkBackend.*.dll "$root/$1"/bin/Debug/*/NetworkBackend.*.deps.json)
  for project in $(references_of "$1"); do
    if [ "$project" = lib/generators ]; then files+=("$root"/lib/generators/bin/Debug/*/NetworkBackend.Generators.dll); fi
    files+=("$root/$project"/obj/Debug/*/ref/*.dll)
  done
  stat -c '%n %.Y %s' "${files[@]}" 2>/dev/null

  # The API's description has the comments of the contracts.
  if [ "$1" = api ]; then cksum "$root/grains.interfaces/$output/NetworkBackend.Grains.Interfaces.xml" 2>/dev/null; fi
  return 0
}

is_unchanged() { { source_inputs "$1"; built_inputs "$1"; } | cmp -s - "$inputs/${1//\//-}"; }

# The sources are listed before a build, so that an edit during it counts as a change.
before_building() { source_inputs "$1" >"$work/${1//\//-}.sources"; }

after_building() { { cat "$work/${1//\//-}.sources"; built_inputs "$1"; } >"$inputs/${1//\//-}"; }

# Runs the SDK, and ends the script with its errors if it fails.
sdk() {
  if dotnet "$@" -v minimal -tl:off --nologo 2>&1 | tee "$work/build.log" | show_built_projects; then return; fi
  grep -E 'error' "$work/build.log" | sed 's/ \[[^]]*\]$//' | sort -u | head -n 40 | grep . || tail -n 20 "$work/build.log"
  echo "== the build failed"
  echo "0 passed, 1 failed"
  exit 1
}

# are_unchanged PROJECT…
are_unchanged() {
  local project
  for project in "$@"; do is_unchanged "$project" || return 1; done
}

# were_linted PROJECT…
were_linted() {
  local project
  for project in "$@"; do grep -qsx "$project" "$inputs/linted" || return 1; done
}

# Builds with the linter or without it: build_solution with|without SOLUTION ITS-PROJECT…
build_solution() {
  local linter=$1 solution=$2 project began=$SECONDS
  shift 2
  if { [ "$linter" = without ] || were_linted "$@"; } && are_unchanged "$@"; then
    echo "== nothing has changed since the last build"
    return
  fi
  echo "== building"
  rm -rf "$inputs"
  mkdir -p "$inputs"
  for project in "$@"; do before_building "$project"; done
  package_inputs >"$work/packages"
  sdk build "$root/$solution" -p:Linter="$linter"
  for project in "$@"; do
    after_building "$project"
    cp "$work/packages" "$inputs/${project//\//-}.packages"
  done
  if [ "$linter" = with ]; then printf '%s\n' "$@" >"$inputs/linted"; fi
  echo "== built $linter the linter in $((SECONDS - began)) s"
}

build_all() { build_solution with NetworkBackend.sln "${all_projects[@]}"; }

# Leaves out the system tests, whose browser driver is a large download, and what only they use.
# CI lints here, because --rest follows and would otherwise compile everything again.
build_usual() {
  local projects linter=without
  if [ "${CI:-}" = true ]; then linter=with; fi
  mapfile -t projects < <(references_of tests/integration)
  build_solution "$linter" tests/usual.slnf "${projects[@]}" tests/unit tests/integration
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

# Restores a project and its references, if their packages may have changed: restore_changed tests/unit
restore_changed() {
  local stamp="$inputs/${1//\//-}.packages" project
  if package_inputs | cmp -s - "$stamp" && [ -e "$root/$1/obj/project.assets.json" ]; then return; fi
  # A new package has to reach every project that depends on the one that names it.
  for project in $(references_of "$1") "$1"; do rm -f "$inputs/${project//\//-}"; done
  sdk restore "$root/$1"
  package_inputs >"$stamp"
}

# Builds those of a project and its references whose inputs have changed, without the linter: build_changed tests/unit
build_changed() {
  local project
  mkdir -p "$inputs"
  restore_changed "$1"
  if [ "$1" = tests/system ]; then restore_changed tests/bench; fi
  for project in $(references_of "$1" && if [ "$1" = tests/system ]; then echo tests/bench; fi) "$1"; do
    if is_unchanged "$project"; then continue; fi
    echo "== building $project"
    rm -f "$inputs/linted" "$inputs/machine-code"
    before_building "$project"
    sdk build "$root/$project" --no-dependencies --no-restore -p:Linter=without
    pass_on "$project"
    after_building "$project"
  done
}

# Copies a project's new assembly to the projects that have an older copy, so that they need not be built.
pass_on() {
  local assembly name
  for assembly in "$root/$1"/obj/Debug/net10.0/NetworkBackend.*.dll; do
    name=$(basename "$assembly" .dll)
    share "$root/$1/$output" "$name.dll" "$name.pdb"
  done
}

# Replaces the copies of files in the output of all projects: share FOLDER NAME…
share() {
  local folder=$1 project name copy
  shift
  for project in "${all_projects[@]}"; do
    for name in "$@"; do
      copy="$root/$project/$output/$name"
      if [ -e "$copy" ] && ! cmp -s "$folder/$name" "$copy"; then cp --remove-destination "$folder/$name" "$copy"; fi
    done
  done
}

# System tests start the server hundreds of times, so it is compiled to machine code once, if that compiler is available.
compile_to_machine_code() {
  local runtime began=$SECONDS assemblies
  [ ! -e "$inputs/machine-code" ] || return 0
  runtime=$(dotnet msbuild "$root/api/api.csproj" -getProperty:NETCoreSdkPortableRuntimeIdentifier)
  if ! { ReadyToRunFor=$runtime dotnet restore "$root/api/api.csproj" --no-dependencies -v quiet --nologo &&
    ReadyToRunFor=$runtime dotnet publish "$root/api/api.csproj" --no-build -c Debug -v quiet --nologo -r "$runtime" --self-contained false \
      -p:AppendRuntimeIdentifierToOutputPath=false -o "$work/machine-code"; } >"$work/build.log" 2>&1; then
    echo "== the server could not be compiled to machine code, which makes the tests slower"
    return
  fi
  assemblies=("$work"/machine-code/*.dll)
  share "$work/machine-code" "${assemblies[@]##*/}"
  touch "$inputs/machine-code"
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
    && dotnet build "$work/previous/api/api.csproj" -c Release -p:Engine=Orleans -p:RunAnalyzers=false -nodeReuse:false -v quiet --nologo >"$work/previous.log" 2>&1; }; then
    fail "the last release could not be built"$'\n'"$(grep -E 'error' "$work/previous.log" | sort -u | head -n 5)"
    export NETWORK_TEST_NO_PREVIOUS="$commit could not be built"
  else
    # Releases up to 0.2.0 have the name of their engine in the path.
    NETWORK_TEST_PREVIOUS=$(dirname "$(find "$work/previous/api/bin" -path '*/Release/net10.0/NetworkBackend.Api.dll' | head -n 1)")
    export NETWORK_TEST_PREVIOUS
  fi
}
