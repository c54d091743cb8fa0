# shellcheck shell=bash disable=SC2154
# Finds the tests that --only names. Sourced by deploy/test.sh.

# Prints a name without the parts of a path that shells complete: tests/unit/Activities/Seats.cs is unit/Activities/Seats.
plain_name() {
  local name=${1#"$root"/}
  name=${name#./} name=${name#tests/} name=${name%/}
  echo "${name%.cs}"
}

# Prints the test projects that have a class or folder of this name. Fails with a message if none has.
projects_with() {
  local name project found=''
  name=$(plain_name "$1")
  for project in unit integration system; do
    if [ "$name" = "$project" ] || { [[ $name = "$project"/* ]] && { [ -d "$root/tests/$name" ] || grep -qs '^public .*class ' "$root/tests/$name.cs"; }; } ||
      has_tests_named "$project" "$name"; then
      found+=" $project"
    fi
  done
  if [ -z "$found" ]; then
    echo "No test class or folder in tests/unit, tests/integration or tests/system is called '$1'." >&2
    echo "Name a class, Class.method, a folder, or a file such as tests/unit/Architecture/LineLengths.cs. Letter case matters." >&2
    return 1
  fi
  echo "$found"
}

# has_tests_named PROJECT NAME
has_tests_named() {
  (cd "$root/tests/$1" && find . \( -name bin -o -name obj \) -prune -o -type d -path "*/$2" -print | grep -q .) ||
    grep -rqwF --include='*.cs' --exclude-dir=bin --exclude-dir=obj "class ${2%%.*}" "$root/tests/$1"
}

# Prints the filter of `dotnet test` for a name. Namespaces follow the folders.
filter_for() {
  local name path
  name=$(plain_name "$1")
  path="$root/tests/$name"
  if [ -f "$path.cs" ]; then
    # A file can have several classes.
    echo "($(sed -n 's/^public .*class \([A-Za-z0-9]*\).*/FullyQualifiedName~.\1./p' "$path.cs" | paste -sd '|'))"
    return
  fi
  case "$name" in
    unit | integration | system) echo 'FullyQualifiedName~.' ;;
    unit/* | integration/* | system/*) name=${name#*/}; echo "FullyQualifiedName~.Tests.${name//\//.}." ;;
    *.*) echo "FullyQualifiedName~.$name" ;;
    *) echo "FullyQualifiedName~.${name//\//.}." ;;
  esac
}
