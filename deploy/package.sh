#!/usr/bin/env bash
# Builds packages to install without this repository: a Debian package, two archives and a .NET tool package, or the two API clients.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/deploy/program.sh"

usage() {
  cat <<'TEXT'
bash deploy/package.sh [--release] [--deb | --clients] [--to artifacts/packages]

  --release  builds the newest release in this clone's history instead of the present code, and adds a checksum
             for each file, and the release notes; the working tree stays as it is. It needs release 0.16.0 or later
  --deb      builds only the Debian package
  --clients  builds the API clients for npm and NuGet instead of the server; this needs Node (docs/api/clients.md)
  --to       the folder for the packages

Creates these files, which need only the ASP.NET Core 10 runtime (docs/operate/install.md):

  network-backend_{version}_amd64.deb         the Debian package; left out if this machine lacks dpkg-deb
  network-backend-{version}.tar.gz            the server, the demo network, the manual, the systemd units, and examples for proxies
  network-backend-{version}-linux-x64.tar.gz  the same archive, compiled ahead so that it starts sooner
  network-backend.{version}.nupkg             for `dotnet tool install`
TEXT
}

to="$root/artifacts/packages" clients=false only_deb=false of_release=false kinds=()
while [ $# -gt 0 ]; do
  case "$1" in
    --help) usage; exit 0 ;;
    --release) of_release=true; shift ;;
    --clients) clients=true; kinds+=("$1"); shift ;;
    --deb) only_deb=true; kinds+=("$1"); shift ;;
    --to) need_value "$@"; to=$2; shift 2 ;;
    *) refuse_option "$1" ;;
  esac
done

if $only_deb; then
  if $clients; then echo "Choose one of --deb and --clients." >&2; exit 2; fi
  command -v dpkg-deb >/dev/null || { echo "The Debian package needs dpkg-deb. Build it on Debian or Ubuntu." >&2; exit 1; }
fi

need_sdk
mkdir -p "$to"
to=$(cd "$to" && pwd)
work=$(mktemp -d "$to/.part.XXXXXX")
trap 'rm -rf "$work"' EXIT

# Says what comes next. The standard output has only the results, because a script may read them.
announce() { echo "$1 …" >&2; }

# Runs dotnet, and prints the projects that it has built, or its errors: sdk COMMAND…
sdk() {
  local log="$work/build.log"
  if ! env "${short_lived[@]}" dotnet "$@" -c Release -p:Linter=without -nodeReuse:false -v minimal -tl:off --nologo 2>&1 |
    tee "$log" | show_built_projects >&2; then
    grep -E 'error' "$log" | sort -u >&2 || cat "$log" >&2
    echo "The packages could not be built." >&2
    exit 1
  fi
}

# Copies what npm needs to pack the client: copy_typescript_client FOLDER
copy_typescript_client() {
  mkdir "$1"
  cp -r "$root"/clients/typescript/{src,package.json,package-lock.json,tsconfig.json,README.md,LICENSE} "$1/"
}

package_clients() {
  local version
  command -v npm >/dev/null || { echo "The clients need Node 20.3 or later, with npm. Install it, and try again." >&2; exit 1; }
  announce "Building the client for .NET"
  sdk pack "$root/clients/dotnet/client.csproj" -o "$work"
  version=$(basename "$work"/*.nupkg .nupkg)
  version=${version#NetworkBackend.ApiClient.}
  announce "Building the client for TypeScript"
  copy_typescript_client "$work/npm"
  (
    cd "$work/npm"
    npm ci --include=dev --omit=optional --ignore-scripts --prefer-offline --no-audit --no-fund --loglevel error >/dev/null
    npm pack --pack-destination "$work" --loglevel error >/dev/null
  )
  mv -f "$work"/*.tgz "$work"/*.nupkg "$to/"
  echo "# Built network-backend-client-$version.tgz and NetworkBackend.ApiClient.$version.nupkg"
  printf 'packages=%q version=%q\n' "$to" "$version"
}

# Adds the scripts and files that the manual uses to operate a server. In the archive they need no SDK, and build nothing: add_scripts FOLDER
add_scripts() {
  mkdir -p "$1/deploy"
  cp "$root"/deploy/{run,backup,restore,migrate,export-centre,cluster,secrets,compose-backup,program}.sh "$1/deploy/"
  cp -r "$root"/deploy/{README.md,cluster,compose.yaml,kubernetes,observability,postgres,proxy,systemd} "$1/deploy/"
  cat >>"$1/deploy/program.sh" <<'BUILT'

# The archive contains the built server, so the runtime is enough.
BUILT_PROGRAM="$root/NetworkBackend.Api.dll"
program=$BUILT_PROGRAM
need_sdk() {
  if ! command -v dotnet >/dev/null; then
    echo "This needs the ASP.NET Core 10 runtime: https://dotnet.microsoft.com/download/dotnet/10.0" >&2
    exit 1
  fi
}
BUILT
}

# Adds the manual without the parts that need the source code (docs/contributing.md#documentation-and-texts): add_manual FOLDER VERSION
# shellcheck disable=SC2016 # The backticks are Markdown.
add_manual() {
  local page link edits=(
    -e '/^<!-- In the archive: /,/^<!-- end -->$/{ s/^<!-- In the archive: (.*) -->$/\1/p; d; }'
    # This line is in a code block, where a comment would be shown.
    -e "s|^eval .*deploy/package\.sh --clients.*|packages=/path/to/the/clients version=$2|"
    # A link to source code becomes its text.
    -e 's|\[([^]]+)\]\([^)]+\.cs\)|\1|g'
    # A link to a README beside the source code becomes text that says where it is.
    -e 's,\[([^]]+)\]\((\.\./)+((clients|grains|lib|web)/[^)#]*README\.md)[^)]*\),\1 (`\3` in the repository),g'
  )
  cp -r "$root/docs" "$root/LICENSE" "$root/SECURITY.md" "$1/"
  printf '# Recovery network backend %s\n\nBegin with [Install](docs/operate/install.md), with [Install from the archive](deploy/systemd/README.md), or with the [contents](docs/README.md) of the manual.\n' "$2" >"$1/README.md"
  for page in contributing.md performance.md; do
    rm "$1/docs/$page"
    # A link to the page becomes text that says where it is.
    link="\[([^]]+)\]\(([a-z.]+/)*${page##*/}(#[^)]*)?\)"
    edits+=(-e "s|\($link\)|(\1: \`docs/$page\` in the repository)|g" -e "s|$link|\1 (\`docs/$page\` in the repository)|g")
  done
  find "$1/docs" -name '*.md' -exec sed -i -E "${edits[@]}" {} +
}

# Fills $folder with the server and all that comes with it: assemble [OPTION OF PUBLISH …]
assemble() {
  rm -rf "$folder"
  sdk publish "$root/api/api.csproj" -o "$folder" "$@"
  cp "$root"/deploy/systemd/*.{service,timer,conf,sh} "$root"/deploy/proxy/{Caddyfile,nginx.conf,unavailable.html} "$root/deploy/export-centre.sh" "$folder/"
  bash "$root/deploy/notices.sh" "$folder/NetworkBackend.Api.deps.json" "$folder/licences"
  mkdir "$folder/clients"
  copy_typescript_client "$folder/clients/typescript"
  add_scripts "$folder"
  add_manual "$folder" "$version"
  cat >"$folder/network-backend" <<'START'
#!/bin/sh
# Starts the server in this folder. --help lists its options.
if ! command -v dotnet >/dev/null; then
  echo "This needs the ASP.NET Core 10 runtime: https://dotnet.microsoft.com/download/dotnet/10.0" >&2
  exit 1
fi
exec dotnet "$(dirname "$(readlink -f "$0")")/NetworkBackend.Api.dll" "$@"
START
  chmod 755 "$folder/network-backend"
}

assemble_for_x64() {
  announce "Building the server for Linux x64, and compiling it to machine code"
  assemble -r linux-x64 --self-contained false -p:PublishReadyToRun=true
}

# Archives unpack to the same folder, so the manual's commands fit each: make_archive NAME
make_archive() {
  announce "Packing $1.tar.gz"
  tar -C "$work" --owner=0 --group=0 --sort=name -czf "$work/$1.tar.gz" "$name"
}

make_deb() {
  announce "Packing the Debian package"
  bash "$root/deploy/debian/build.sh" "$folder" "$version" "$work"
  mv -f "$work"/*.deb "$to/"
  echo "Debian package    $to/network-backend_${version}_amd64.deb"
}

# Earlier releases show withheld addresses, and reasons that name somebody's health.
refuse_unsafe_release() {
  local oldest_safe=0.16.0
  if printf '%s\n' "$oldest_safe" "$version" | sort -C -V; then return; fi
  echo "The newest release, $version, can publish private information. Until $oldest_safe is out, leave out --release to build this clone's code." >&2
  exit 1
}

# Sets $version and $commit. A clone may lack tags, so they come from the newest list of releases in any branch.
find_newest_release() {
  local listing
  listing=$(git -C "$root" rev-list --all -1 -- 'tests/Releases/*/commit') || true
  [ -n "$listing" ] || { echo "--release needs Git, and a clone of the repository that has a release." >&2; exit 1; }
  version=$(git -C "$root" ls-tree -r --name-only "$listing:tests/Releases" | sed -n 's|^\([0-9]*\.[0-9]*\.[0-9]*\)/commit$|\1|p' | sort -V | tail -n 1)
  refuse_unsafe_release
  commit=$(git -C "$root" show "$listing:tests/Releases/$version/commit")
  git -C "$root" cat-file -e "$commit" 2>/dev/null ||
    { echo "This clone lacks the commit of release $version. Run: git fetch --unshallow" >&2; exit 1; }
}

# Prints a version's news and the upgrade steps. Links into the manual would lead nowhere, so they become text: release_notes PAGE
release_notes() {
  echo "# Recovery network backend $version"
  awk -v news="## $version" '/^## / { in_part = $0 == news || $0 == "## Upgrade steps" } in_part && $0 != news' "$1" |
    sed -E 's|\[([^]]+)\]\([^):]+\)|\1|g'
}

# The release's own script builds it, so that the package has that release's scripts and manual.
package_release() {
  local source="$work/source" built="$work/built" notes file
  find_newest_release
  notes="network-backend-$version-notes.md"
  echo "Release           $version, commit $commit"
  mkdir "$source"
  git -C "$root" archive "$commit" | tar -x -C "$source"
  bash "$source/deploy/package.sh" "${kinds[@]}" --to "$built" >/dev/null
  for file in "$built"/*; do
    (cd "$built" && sha256sum "${file##*/}" >"$file.sha256")
    mv -f "$file" "$file.sha256" "$to/"
    echo "Package           $to/${file##*/}"
    echo "Checksum          $to/${file##*/}.sha256"
  done
  release_notes "$source/docs/releases.md" >"$to/$notes"
  echo "Notes             $to/$notes"
}

if $of_release; then
  package_release
  exit
fi

if $clients; then
  package_clients
  exit
fi

version=$(dotnet msbuild "$root/api/api.csproj" -getProperty:Version)
name="network-backend-$version"
folder="$work/$name"
if $only_deb; then
  echo "The Debian package takes a few minutes."
  assemble_for_x64
  make_deb
  exit
fi

echo "The packages take five to ten minutes on two cores."
announce "Building the portable server"
assemble
make_archive "$name"
announce "Packing the .NET tool"
sdk pack "$root/api/api.csproj" -p:IsTool=true -p:WithNotices=true -o "$work/tool"
assemble_for_x64
make_archive "$name-linux-x64"
if command -v dpkg-deb >/dev/null; then make_deb; fi

# Each file appears completely or not at all.
mv -f "$work"/*.tar.gz "$to/"
mv -f "$work/tool/network-backend.$version.nupkg" "$to/"
echo "Archive           $to/$name.tar.gz"
echo "For Linux x64     $to/$name-linux-x64.tar.gz"
echo "Tool package      $to/network-backend.$version.nupkg"
