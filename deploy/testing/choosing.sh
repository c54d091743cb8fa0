# shellcheck shell=bash disable=SC2154
# Finds the tests that --only names. Sourced by deploy/test.sh.

# Prints a name without the parts of a path that shells complete: tests/unit/Activities/Activities/Seats.cs is unit/Activities/Seats.
plain_name() {
  local name=${1#"$root"/}
  name=${name#./} name=${name#tests/} name=${name%/}
  echo "${name%.cs}"
}

# Prints the folders of a project that a name means. The area may be left out: folders_named unit unit/Offerings
folders_named() {
  if [ -d "$root/tests/$1/${2#"$1"/}" ] && [[ $2 = "$1"/* ]]; then
    echo "$root/tests/$2"
  else
    find "$root/tests/$1" -mindepth 1 \( -name bin -o -name obj \) -prune -o -type d -path "*/${2#"$1"/}" -print
  fi
}

# Prints the test projects that have a class or folder of this name. Fails with a message if none has.
projects_with() {
  local name project found=''
  name=$(plain_name "$1")
  for project in unit integration system; do
    if [ "$name" = "$project" ] || has_tests_named "$project" "$name"; then found+=" $project"; fi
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
  { [[ $2 = "$1"/* ]] && grep -qs '^public .*class ' "$root/tests/$2.cs"; } ||
    [ -n "$(folders_named "$1" "$2")" ] ||
    grep -rqwF --include='*.cs' --exclude-dir=bin --exclude-dir=obj "class ${2%%.*}" "$root/tests/$1"
}

# Prints the namespaces of the tests in the folders that a name means. They are read from the files, because an area is no part of them.
namespaces_in() {
  local project folder
  for project in unit integration system; do
    folders_named "$project" "$1" | while read -r folder; do grep -rh --include='*.cs' '^namespace ' "$folder"; done
  done | sed 's/^namespace \(.*\);.*/\1/' | sort -u
}

# Prints the filter of `dotnet test` for a name.
filter_for() {
  local name parts
  name=$(plain_name "$1")
  if [ -f "$root/tests/$name.cs" ]; then
    # A file can have several classes.
    parts=$(sed -n 's/^public .*class \([A-Za-z0-9]*\).*/.\1./p' "$root/tests/$name.cs")
  else
    case "$name" in
      unit | integration | system) parts=. ;;
      *.*) parts=.$name ;;
      *) parts=$(namespaces_in "$name" | sed 's/$/./'; echo ".${name//\//.}.") ;;
    esac
  fi
  echo "(FullyQualifiedName~${parts//$'\n'/|FullyQualifiedName~})"
}

# Prints the filter for all tests that one of filter_for leaves out: negate FILTER
negate() { sed 's/Name~/Name!~/g; s/|/\&/g' <<<"$1"; }
