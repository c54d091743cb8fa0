# shellcheck shell=bash disable=SC2034,SC2154
# Encrypts the copy with age. Sourced by the copy job and network-backend-admin, which set $data.

# Has the id of the key whose secret the operator has pasted.
saved_key_file=/etc/network-backend/saved-key

secret_file=$data/keys.secret
[ ! -e /etc/network-backend/database ] || secret_file=/etc/network-backend/keys.secret

# Prints the identity for the secret on standard input: an Ed25519 key in PKCS #8, whose seed is a hash of the secret.
# Stored copies need exactly this derivation.
derive_identity() {
  local header=302E020100300506032B657004220420 secret seed
  secret=$(tr -d '[:space:]' | tr A-F a-f)
  seed=$(printf 'network-backend copy %s' "$secret" | sha256sum | cut -c 1-64)
  echo '-----BEGIN PRIVATE KEY-----'
  printf '%s' "$header${seed^^}" | basenc --base16 --decode | base64
  echo '-----END PRIVATE KEY-----'
}

# Prints the id of that key. It is part of each encrypted file's name.
derive_key_id() { derive_identity | sha256sum | cut -c 1-8; }

# The result appears whole, and with the time of the original: run_age --encrypt|--decrypt SECRET-FILE FROM TO
run_age() {
  local part
  part=$(mktemp "$4.XXXXXX") || return
  if age "$1" --identity <(derive_identity <"$2") "$3" >"$part" && touch -r "$3" "$part"; then
    mv -T "$part" "$4"
  else
    rm -f "$part"
    return 1
  fi
}

# Replaces the encrypted files that a secret opens. Fails if any is left: decrypt_backups FOLDER SECRET-FILE
decrypt_backups() {
  local key file files status=0
  mapfile -d '' files < <(find "$1/" -type f -name '*.????????.age' -print0)
  [ ${#files[@]} != 0 ] || return 0
  key=$(derive_key_id <"$2") || return
  for file in "${files[@]}"; do
    if [[ $file != *."$key".age ]]; then
      echo "$file needs another keys.secret than $2." >&2
      status=1
    elif run_age --decrypt "$2" "$file" "${file%."$key".age}"; then
      rm "$file"
    else
      echo "$file could not be decrypted. It is incomplete or damaged, or the disk is full." >&2
      status=1
    fi
  done
  return "$status"
}
