# shellcheck shell=bash disable=SC2154
# The audit of dependencies. Sourced by deploy/test.sh.

# Checks all dependencies, including transitive ones, for known vulnerabilities, once a day. Reports if no list of vulnerabilities is available.
# It restores a copy of the project files: restoring the projects themselves with other sources would compile everything again.
# A new advisory says nothing about a change, so only the long run has this.
audit() {
  local found sources report copy="$work/audit"
  report="$root/artifacts/audit-$(date +%F)-$(cat "$root"/*.props "$root"/*/*.csproj "$root"/*/*/*.csproj | sha256sum | cut -c1-16).txt"
  if [ -s "$report" ]; then cat "$report"; return; fi
  sources=$(dotnet nuget list source --format short | sed -n 's/^E \(http.*\)/\1/p' | awk '{ printf "<add key=\"package source %d\" value=\"%s\" />", NR, $0 }')
  [ -n "$sources" ] || { skip "the audit of dependencies: no package source is online"; return; }
  printf '<configuration><packageSources>%s</packageSources><auditSources>%s</auditSources></configuration>' "$sources" "$sources" >"$work/audit.config"
  mkdir "$copy"
  (cd "$root" && find . \( -name bin -o -name obj -o -name artifacts -o -name node_modules \) -prune -o \
    -type f \( -name '*.csproj' -o -name '*.sln' -o -name 'Directory.*' -o -name global.json \) -print0 | tar -c --null -T - | tar -x -C "$copy")
  if ! found=$(dotnet restore "$copy/NetworkBackend.sln" --configfile "$work/audit.config" -p:NuGetAudit=true -p:NuGetAuditMode=all -p:NuGetAuditLevel=low -p:TreatWarningsAsErrors=false --nologo 2>&1); then
    skip "the audit of dependencies: the restore for it failed"
    return
  fi
  found=$(grep -oE 'NU190[0-5]: .*' <<<"$found" | sed 's/ \[[^]]*\]$//' | sort -u)
  if grep -q 'NU190[1-4]' <<<"$found"; then
    fail "vulnerable dependencies"$'\n'"$found"
  else
    mkdir -p "$root/artifacts" && rm -f "$root"/artifacts/audit-*
    echo "== ${found:-no known vulnerability in the dependencies}" | tee "$report"
  fi
}
