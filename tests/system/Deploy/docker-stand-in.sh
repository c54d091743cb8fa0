# shellcheck shell=bash
# A stand-in for the docker commands that the manual uses for one container. Sourced in namespaces of its own.
# The current folder has the image's variables in image.env, and gets the root and the volume. $app is the built server.

mkdir -p root/{usr,etc,proc,dev,tmp,app,dotnet,home/app}
cp -P /bin /lib /lib64 root/
touch root/dev/{null,urandom}
install -d -o 1654 -g 1654 volume
mount --bind -o ro root root
for path in usr etc; do mount --bind -o ro "/$path" "root/$path"; done
for path in dev/null dev/urandom proc; do mount --bind "/$path" "root/$path"; done
mount --bind -o ro "${app:?}" root/app
mount --bind -o ro "$(dirname "$(readlink -f "$(command -v dotnet)")")" root/dotnet
mount --bind volume root/home/app
ip link set lo up

# Replaces this shell with a command in the container: enter SETTINGS COMMAND…
enter() {
  local variables
  mapfile -t variables < <(cat image.env "$1")
  exec chroot root setpriv --reuid 1654 --regid 1654 --clear-groups --no-new-privs --bounding-set -all \
    env -i -C /app PATH=/dotnet:/usr/bin HOME=/home/app "${variables[@]}" "${@:2}"
}

run_or_create() {
  local settings=/dev/null entrypoint=(dotnet /app/NetworkBackend.Api.dll) is_named=''
  [[ " $* " = *' -v network-backend:/home/app '* ]] || return 64
  while [[ $1 != network-backend:* ]]; do
    case "$1" in
      --env-file) settings=$2; shift 2 ;;
      --entrypoint) entrypoint=("$2"); shift 2 ;;
      --name) is_named=yes; shift 2 ;;
      --restart | --stop-timeout | --memory | --log-driver | --log-opt | --cap-drop | --security-opt | -p | -v) shift 2 ;;
      -d | --rm | --read-only) shift ;;
      *) return 64 ;;
    esac
  done
  if [ -n "$is_named" ]; then
    [ ! -e container.env ] && cp "$settings" container.env
  else
    (enter "$settings" "${entrypoint[@]}" "${@:2}")
  fi
}

docker() {
  case "$1 $2" in
    'run -d') run_or_create "${@:2}" && docker start network-backend ;;
    run* | create*) run_or_create "${@:2}" ;;
    'start network-backend') enter container.env dotnet /app/NetworkBackend.Api.dll & server=$! ;;
    'stop network-backend') [ -z "${server:-}" ] || { kill "$server" && wait "$server" && server=''; } ;;
    'exec network-backend') (enter container.env "${@:3}") ;;
    'rm network-backend') rm container.env ;;
    'inspect --format') echo network-backend:earlier ;;
    *) return 64 ;;
  esac
}
