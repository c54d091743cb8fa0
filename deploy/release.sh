#!/usr/bin/env bash
# Makes the release of the version in Directory.Build.props, and tags it with its notes. What is done already is left out, so it can run again.
#   bash deploy/release.sh 1.2.0    the next version; begins it after the release
#   bash deploy/release.sh --tags   only sets the tags of earlier releases that this repository lacks
# Afterwards: git push --follow-tags
#
# Before the release:
# Extend the scenario in tests/system/Releases/GoldenStory.cs so that it produces each new event type. Run
# deploy/run.sh, deploy/test.sh and dotnet build with only the oldest supported SDK installed, which global.json names.
# That SDK's compiler rejects some code that later compilers accept.
#
# In docs/releases.md, replace the last release's news with this one's, under "## VERSION". Begin them with the line
# "This version is not released yet.", which this script removes. Add what users must do to the page's upgrade steps,
# and delete the steps that the new ones make needless.
#
# Rewrite what the manual says of the time until this release: git grep -i 'until.* is out'
#
# If the pages have changed, retake the README's pictures with bash deploy/pictures.sh.
#
# Commit all this. Then run bash .ci/run, bash deploy/test.sh --long and bash deploy/test.sh --packages. This script
# needs all three to have passed on that commit, in this clone, and adds only the golden files and the notes to it.
#
# After the release, empty the list of announced breaks in BreakingNobody. Run the test ChangingEachField, which edits
# each released API field in turn. A newly released field that is not a plain string, Boolean or enum needs a test value
# in tests/integration/Gateway/Conventions/fields.json.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
root=$PWD
. deploy/testing/record.sh

unreleased='^This version is not released yet\.'

# Prints the notes of a version as a commit has them; nothing if it has no such page: notes_of 0.4.0 COMMIT
notes_of() {
  git cat-file -e "$2:docs/releases.md" 2>/dev/null || return 0
  git show "$2:docs/releases.md" | awk -v heading="## $1" '/^## / { in_part = $0 == heading; next } in_part'
}

# Sets an annotated tag at a commit: tag 0.4.0 COMMIT
tag() {
  if git rev-parse -q --verify "refs/tags/v$1" >/dev/null; then return; fi
  printf '%s\n\n%s\n' "$1" "$(notes_of "$1" "$2")" | git tag -a "v$1" --cleanup=whitespace -F - "$2"
  echo "v$1 is set at $2"
}

tag_earlier() {
  local file version
  for file in tests/Releases/*/commit; do
    [ -e "$file" ] || continue
    version=$(basename "$(dirname "$file")")
    case "$version" in *.*.*.*) continue ;; esac # a commit between two releases, which has no notes
    if git cat-file -e "$(cat "$file")" 2>/dev/null; then tag "$version" "$(cat "$file")"; else echo "v$version is not set: this copy lacks $(cat "$file")"; fi
  done
}

# Stops unless all tests have passed on HEAD. If an earlier attempt has made the release's commit, its parent counts.
need_passed_tests() {
  local tested=HEAD lacking=''
  if [ "$(git log -1 --format=%s)" = "Release $version" ] && [ -z "$(changes_beyond_release HEAD~ HEAD)" ]; then tested=HEAD~; fi
  { has_passed usual "$tested" && has_passed rest "$tested"; } || lacking+=$'\n  bash .ci/run'
  has_passed long "$tested" || lacking+=$'\n  bash deploy/test.sh --long'
  has_passed packages "$tested" || lacking+=$'\n  bash deploy/test.sh --packages'
  [ -n "$lacking" ] || return 0
  echo "These must first pass on this commit, on this machine, with all their programs and no uncommitted file:$lacking" >&2
  if [ -e "tests/Releases/$version" ]; then echo "Before that, delete tests/Releases/$version, which other code has written." >&2; fi
  exit 1
}

# Lists the files that differ, apart from this version's golden files and the notes: changes_beyond_release COMMIT [COMMIT]
changes_beyond_release() { git diff --name-only "$@" -- ":!tests/Releases/$version" ':!docs/releases.md'; }

version=$(sed -n 's/.*<Version>\(.*\)<\/Version>.*/\1/p' Directory.Build.props)
case "${1:-}" in
  --tags) tag_earlier; exit 0 ;;
  [0-9]*.[0-9]*.[0-9]*) next=$1 ;;
  *) sed -n '2,/^set /s/^# \{0,1\}//p' "${BASH_SOURCE[0]}" >&2; exit 2 ;;
esac
if [ "$next" = "$version" ] || [ "$(printf '%s\n' "$version" "$next" | sort -V | tail -n 1)" != "$next" ]; then
  echo "$next does not come after $version. If $version is out, run: bash deploy/release.sh --tags" >&2
  exit 2
fi
[ -z "$(git status --porcelain -- ":!tests/Releases/$version")" ] || { echo "Commit or undo your changes first: git status" >&2; exit 1; }
[ -n "$(notes_of "$version" HEAD | sed "/$unreleased/d")" ] || { echo "Write the notes first, in docs/releases.md under \"## $version\"." >&2; exit 1; }
need_passed_tests

# The golden files: every later release has to read what this one writes. Tests look for releases before they run, so only a second run reads the new one.
golden=(dotnet test tests/system -p:Linter=without --nologo --filter 'FullyQualifiedName~Tests.Releases&Size!=long')
NETWORK_TEST_WRITE=1 "${golden[@]}"
"${golden[@]}" --no-build
changed=$(changes_beyond_release HEAD)
[ -z "$changed" ] || { echo "Writing the golden files has changed what was tested: $changed" >&2; exit 1; }
sed -i "/$unreleased/,+1d" docs/releases.md
git add "tests/Releases/$version" docs/releases.md
git diff --cached --quiet || git commit -q -m "Release $version"
commit=$(git rev-parse HEAD)
tag_earlier
tag "$version" "$commit"

echo "$commit" >"tests/Releases/$version/commit"
sed -i "s/<Version>$version</<Version>$next</" Directory.Build.props
sed -i "s/network-backend:$version/network-backend:$next/; s/newTag: $version/newTag: $next/" deploy/compose.yaml deploy/kubernetes/*.yaml
sed -i "s/\"version\": \"$version\"/\"version\": \"$next\"/" clients/typescript/package.json
git add "tests/Releases/$version/commit"
git commit -q -am "Begin $next"
echo "$version is released. Now run: git push --follow-tags"
