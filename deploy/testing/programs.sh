# shellcheck shell=bash disable=SC2034,SC2154
# Installs the programs that tests use besides the SDK. Sourced by deploy/test.sh.

# Debian packages, with a file or program of each. Tests that need a missing one are skipped.
declare -A sign_of=(
  [chromium]=/usr/bin/chromium
  [libreoffice-writer-nogui]=soffice
  [poppler-utils]=pdftotext
  [khal]=/usr/bin/khal
  [python3-icalendar]=/usr/lib/python3/dist-packages/icalendar
  [newsboat]=/usr/bin/newsboat
  [npm]=npm
  [python3-feedparser]=/usr/lib/python3/dist-packages/feedparser
  [wrk]=/usr/bin/wrk
  [curl]=curl
  [procps]=ps
  [xfsprogs]=mkfs.xfs
  [firefox-esr]=/usr/bin/firefox-esr
  [webkit2gtk-driver]=/usr/bin/WebKitWebDriver
  [xvfb]=/usr/bin/Xvfb
  [debootstrap]=debootstrap
  [systemd-container]=systemd-nspawn
  [postfix]=/usr/sbin/postfix
  [pgbouncer]=/usr/sbin/pgbouncer
  [caddy]=/usr/bin/caddy
  [nginx]=/usr/sbin/nginx
  [iproute2]=/usr/sbin/ip
  [rsync]=/usr/bin/rsync
  [wordpress]=/usr/share/wordpress/wp-settings.php
  [wordpress-theme-twentytwentythree]=/usr/share/wordpress/wp-content/themes/twentytwentythree
  [php-cli]=/usr/bin/php
  [mariadb-server-core]=/usr/sbin/mariadbd
  [radicale]=/usr/bin/radicale
)
programs_of_rest=(postgresql chromium newsboat npm python3-feedparser curl procps TypeScript)
programs_of_long=("${programs_of_rest[@]}" libreoffice-writer-nogui poppler-utils khal python3-icalendar firefox-esr xfsprogs iproute2 rsync)
programs_of_long+=(postfix pgbouncer radicale wordpress wordpress-theme-twentytwentythree php-cli mariadb-server-core CSharp)
programs_of_packages=(postgresql chromium npm curl procps iproute2 debootstrap systemd-container caddy nginx webkit2gtk-driver xvfb wrk TypeScript CSharp)
missing=''

# Succeeds for a name that stands for the tools of a language, and not for a Debian package.
is_language() { [ "$1" = TypeScript ] || [ "$1" = CSharp ]; }

has() {
  case "$1" in
    postgresql) [ -n "${NETWORK_TEST_POSTGRES:-}" ] || usable_postgres >/dev/null ;;
    TypeScript | CSharp) [ -e "$work/has-$1" ] ;;
    *) [ -e "${sign_of[$1]}" ] || command -v "${sign_of[$1]}" >/dev/null ;;
  esac
}

# Installs programs without starting a server: the tests start private ones. Removes nothing that is there, such as another mail server.
install_packages() (
  apache=/lib/systemd/system/apache2.service had_apache=''
  [ ! -e "$apache" ] || had_apache=yes
  setting=/etc/postgresql-common/createcluster.d/network-tests.conf
  if [[ " $* " = *' postgresql '* ]]; then
    trap 'rm -f "$setting"' EXIT
    mkdir -p "${setting%/*}"
    echo 'create_main_cluster = false' >"$setting"
  fi
  case " $* " in *' postfix '*) echo 'postfix postfix/main_mailer_type select No configuration' | debconf-set-selections ;; esac
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends --no-remove -o Dpkg::Options::=--force-confold "$@" || return
  # Debian starts these with their packages.
  for package in "$@"; do
    case "$package" in pgbouncer | caddy | nginx | radicale) [ ! -d /run/systemd/system ] || systemctl disable --now "$package" ;; esac
  done
  # WordPress can bring Apache along.
  if [ -z "$had_apache" ] && [ -e "$apache" ] && [ -d /run/systemd/system ]; then
    systemctl disable --now apache2
  fi
)

# Installs all missing packages at once, or one by one if that fails. Then come the generators of API clients, which need npm.
install_missing() {
  local package log packages=()
  for package in "$@"; do
    if ! is_language "$package" && ! has "$package"; then packages+=("$package"); fi
  done
  if [ ${#packages[@]} != 0 ] && [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    log=$(apt-get update -qq 2>&1 && install_packages "${packages[@]}" 2>&1) || for package in "${packages[@]}"; do
      log=$(install_packages "$package" 2>&1) || tail -n 1 <<<"$log"
    done
  fi
  for package in "$@"; do
    if is_language "$package" && bash "$root/tests/system/Clients/install.sh" "$package" >/dev/null 2>&1; then touch "$work/has-$package"; fi
  done
}

# Installs in the background, because it mostly waits for the network: begin_installing PACKAGE…
begin_installing() {
  wanted=("$@")
  install_missing "$@" >"$work/installed" 2>&1 &
  installer=$!
}

# Waits for the installation, and names what is still missing, also in $missing.
finish_installing() {
  local package
  wait "$installer"
  cat "$work/installed"
  for package in "${wanted[@]}"; do
    if has "$package"; then continue; fi
    missing+=" $package"
    touch "$record/incomplete"
    if [ "$package" = postgresql ]; then
      continue # its tests are counted in one line
    elif is_language "$package"; then
      skip "all that needs the tools for $package: bash tests/system/Clients/install.sh $package says why they could not be installed"
    else
      skip "all that needs $package, which is not installed: as root, apt-get install $package"
    fi
  done
}
