# shellcheck shell=bash disable=SC2154
# The private PostgreSQL of a cluster, in $home/postgres. Sourced by deploy/cluster.sh, and by the tests to find the programs.

oldest_postgres=15

# PostgreSQL refuses to run as root, and its own user cannot enter root's folders. So it gets its folder as an open descriptor, and nothing else of the
# data folder has to be opened to other users.
postgres_folder=/proc/self/fd/7

# The folder of the programs, and the options of setpriv that choose their user.
postgres_bin='' as_postgres=()

postgres_candidates() {
  local found
  if [ -n "${POSTGRES_BIN:-}" ]; then realpath -m -- "$POSTGRES_BIN"; return; fi
  if found=$(command -v initdb); then dirname "$(realpath "$found")"; fi
  pg_config --bindir 2>/dev/null || true
  printf '%s\n' /usr/lib/postgresql/*/bin /usr/pgsql-*/bin | sort -rV
}

# Prints the first folder whose programs are new enough, and fails if there is none: usable_postgres [MAJOR VERSION]
usable_postgres() {
  local folder major wanted=${1:-}
  while read -r folder; do
    if [ ! -x "$folder/initdb" ] || [ ! -x "$folder/postgres" ]; then continue; fi
    major=$("$folder/postgres" --version | sed -n 's/^[^0-9]*\([0-9][0-9]*\).*/\1/p') || continue
    if [ "${major:-0}" -ge "$oldest_postgres" ] && [ "${wanted:-$major}" = "$major" ]; then echo "$folder"; return; fi
  done <<<"$(postgres_candidates)"
  return 1
}

# Existing data needs the major version that wrote it.
find_postgres() {
  local wanted
  wanted=$(cat "$home/postgres/PG_VERSION" 2>/dev/null || true)
  if postgres_bin=$(usable_postgres "$wanted"); then return; fi
  if [ -n "$wanted" ]; then
    refuse "The database in '$data' needs PostgreSQL $wanted: install it (apt install postgresql-$wanted), or choose another folder with --data."
  fi
  refuse "The server programs of PostgreSQL $oldest_postgres or later were not found${POSTGRES_BIN:+ in POSTGRES_BIN}: install them (Debian and Ubuntu: \
apt install postgresql; Fedora: dnf install postgresql-server), or name a database with --database."
}

# Runs one of the programs on the folder that is being created: on_new_postgres PROGRAM ARGUMENT…
on_new_postgres() {
  (cd / && exec setsid setpriv "${as_postgres[@]}" --pdeathsig TERM "$postgres_bin/$1" "${@:2}") \
    7<"$home/postgres.new" 8<&- <&0 >>"$home/postgres.log" 2>&1 &
  await_job || refuse "PostgreSQL could not create its database: $(tail -n 3 "$home/postgres.log")"
}

# The folder gets its name when it is complete, so that an interrupted start leaves nothing that looks like a database.
create_postgres() {
  local owner=$1 password
  rm -rf "$home/postgres.new"
  mkdir "$home/postgres.new"
  [ -z "$owner" ] || chown "$owner:" "$home/postgres.new"
  password=$(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')
  echo "$password" >"$home/database-password"
  on_new_postgres initdb -D "$postgres_folder" --username postgres --auth reject --encoding UTF8 --locale C </dev/null
  on_new_postgres postgres --single -D "$postgres_folder" -c exit_on_error=on -c log_min_error_statement=panic postgres <<SQL
CREATE ROLE network LOGIN PASSWORD '$password';
CREATE DATABASE network OWNER network;
SQL

  # The only way in: the superuser has none.
  echo 'host network network 127.0.0.1/32 scram-sha-256' >"$home/postgres.new/pg_hba.conf"
  sync "$home/database-password" "$home/postgres.new/pg_hba.conf"
  mv "$home/postgres.new" "$home/postgres"
}

# Creates the database if there is none, and writes its connection string into $home/database.
prepare_postgres() {
  local owner='' group
  if [ "$(id -u)" = 0 ]; then
    if [ -d "$home/postgres" ]; then owner=$(stat -c %U "$home/postgres"); fi
    if [ "${owner:-root}" = root ] || ! id "$owner" >/dev/null 2>&1; then
      if id postgres >/dev/null 2>&1; then owner=postgres; else owner=nobody; fi

      # A copy that root has made.
      if [ -d "$home/postgres" ]; then chown -R "$owner:" "$home/postgres"; fi
    fi
    group=$(id -g "$owner")
    as_postgres=(--reuid "$owner" --regid "$group" --clear-groups)
  fi
  [ -d "$home/postgres" ] || create_postgres "$owner"
  [ -s "$home/database-password" ] || refuse "'$home/database-password' is missing: put it back, or choose another folder with --data."
  echo "Host=127.0.0.1;Port=${ports[postgres]};Database=network;Username=network;Password=$(cat "$home/database-password");GSS Encryption Mode=Disable" \
    >"$home/database"
}

start_postgres() {
  # After a crash, this file names a process id that another program may have by now, or a zombie. PostgreSQL would then refuse to start.
  local last
  last=$(head -n 1 "$home/postgres/postmaster.pid" 2>/dev/null || true)
  if ! grep -Eqs '^[0-9]+ \((postgres|postmaster)\) [^Z]' "/proc/${last:-0}/stat"; then rm -f "$home/postgres/postmaster.pid"; fi

  # SIGINT is its fast shutdown; after SIGTERM it would wait for its clients. Each silo opens up to 40 connections.
  launch postgres INT "${as_postgres[@]}" env -C / "$postgres_bin/postgres" -D "$postgres_folder" -p "${ports[postgres]}" \
    -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c max_connections=150 7<"$home/postgres"
}

postgres_is_ready() {
  local lines
  mapfile -t lines 2>/dev/null <"$home/postgres/postmaster.pid" && [ "${lines[0]:-}" = "${pids[postgres]}" ] && [[ ${lines[7]:-} = ready* ]]
}
