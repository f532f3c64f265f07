# shellcheck shell=bash
# Functions that sign packages, each only if its key is given. package.sh sources this file after machine.sh.

# check_signing_keys: exits if a key is named but missing, before minutes are spent on building.
check_signing_keys() {
  local variable
  for variable in HOLDFAST_AUTHENTICODE_KEY HOLDFAST_AUTHENTICODE_PASSWORD_FILE; do
    [ -z "${!variable:-}" ] || [ -r "${!variable}" ] || die "$variable does not point to a readable file. Give its absolute path."
  done
  [ -z "${HOLDFAST_AUTHENTICODE_KEY:-}" ] || require_packages authenticode
  [ -z "${HOLDFAST_GPG_KEY:-}" ] || gpg --batch --list-secret-keys -- "$HOLDFAST_GPG_KEY" >/dev/null ||
    die "GnuPG has no secret key that matches HOLDFAST_GPG_KEY. Import the key, or correct the variable."
  [ -z "${HOLDFAST_APPLE_IDENTITY:-}" ] || has codesign || die "HOLDFAST_APPLE_IDENTITY is set, but only a Mac can sign Holdfast.app."
}

# sign_for_windows FILE: adds an Authenticode signature to a program or an installer.
sign_for_windows() {
  [ -n "${HOLDFAST_AUTHENTICODE_KEY:-}" ] || return 0
  local options=(-pkcs12 "$HOLDFAST_AUTHENTICODE_KEY" -h sha256 -n Holdfast)
  [ -z "${HOLDFAST_AUTHENTICODE_PASSWORD_FILE:-}" ] || options+=(-readpass "$HOLDFAST_AUTHENTICODE_PASSWORD_FILE")
  [ -z "${HOLDFAST_TIMESTAMP_URL:-}" ] || options+=(-ts "$HOLDFAST_TIMESTAMP_URL")
  osslsigncode sign "${options[@]}" -in "$1" -out "$1.signed" >&2 ||
    die "${1##*/} could not be signed. Check the key, its password and the timestamp server."
  mv "$1.signed" "$1"
}

# sign_for_macos APP: signs an application with the hardened runtime, and has it notarised if a notarytool profile is given.
sign_for_macos() {
  [ -n "${HOLDFAST_APPLE_IDENTITY:-}" ] || return 0
  codesign --force --timestamp --options runtime --entitlements build/darwin/entitlements.plist --sign "$HOLDFAST_APPLE_IDENTITY" "$1"
  [ -n "${HOLDFAST_APPLE_NOTARY_PROFILE:-}" ] || return 0
  ditto -c -k --keepParent "$1" "$1.zip"
  xcrun notarytool submit "$1.zip" --keychain-profile "$HOLDFAST_APPLE_NOTARY_PROFILE" --wait
  xcrun stapler staple "$1"
}

# sign_detached FILE: writes the OpenPGP signature FILE.asc. Without a key, it deletes the signature of an earlier build.
sign_detached() {
  rm -f "$1.asc"
  [ -z "${HOLDFAST_GPG_KEY:-}" ] || gpg --batch --armor --local-user "$HOLDFAST_GPG_KEY" --detach-sign "$1"
}
