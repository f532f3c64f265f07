package command

import (
	"holdfast/app/desktop"
	"holdfast/app/vault"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/store"
)

const germanBrowserHint = "Starten Sie „holdfast serve“ und öffnen Sie die angezeigte Adresse in einem Browser."

const germanRecoveryCodeHint = "Oder öffnen Sie ihn einmal mit dem Wiederherstellungscode, der beim Verschlüsseln gezeigt wurde (--recovery-code, oder HOLDFAST_RECOVERY_CODE). " +
	"Es wurde nichts geändert."

// germanStartupErrors translates the errors that keep the window from opening. The interface, which has all other translations, is not
// running at that point.
var germanStartupErrors = map[fault.Code]string{
	desktop.NoWindow: "Auf diesem Computer fehlt, was ein Fenster braucht (WebKitGTK 4.1 unter Linux, WebView2 unter Windows). " +
		germanBrowserHint,
	fault.InUse:       "Holdfast läuft auf diesem Datenordner bereits, ohne Fenster oder für jemand anderen. Beenden Sie es dort, dann starten Sie es hier.",
	fault.Unavailable: "Holdfast läuft auf diesem Datenordner bereits, antwortet aber nicht. Beenden Sie es und starten Sie es neu; was gespeichert war, ist nicht verloren.",
	fault.DiskFull:    "Auf dem Datenträger von Holdfast ist kein Platz mehr. Schaffen Sie Platz, dann starten Sie es noch einmal.",
	fault.ReadOnly:    "In den Datenordner von Holdfast lässt sich nicht schreiben. Prüfen Sie seine Rechte, dann starten Sie es noch einmal.",
	fault.NewerFormat: "Dieser Datenordner wurde von einem neueren Holdfast geschrieben. Aktualisieren Sie Holdfast auf diesem Computer. Es wurde nichts geändert.",
	vault.PassphraseMissing: "Dieser Datenordner ist mit einer Passphrase verschlüsselt. Setzen Sie sie in HOLDFAST_PASSPHRASE. " +
		germanRecoveryCodeHint,
	vault.PassphraseWrong: "Die Passphrase in HOLDFAST_PASSPHRASE öffnet diesen Datenordner nicht. Berichtigen Sie sie. " +
		germanRecoveryCodeHint,
	vault.KeyringMissing: "Der Schlüssel dieses Datenordners liegt in einem Schlüsselbund, der nicht erreichbar ist. Melden Sie sich an dem Desktop an, der ihn hat, " +
		"und entsperren Sie ihn. " + germanRecoveryCodeHint,
	vault.KeyringChanged: "Der Schlüsselbund dieses Computers enthält den Schlüssel dieses Datenordners nicht mehr. " +
		germanRecoveryCodeHint,
	vault.RecoveryWrong: "Der Wiederherstellungscode öffnet diesen Datenordner nicht. Vergleichen Sie ihn mit Ihrer Notiz. Es wurde nichts geändert.",
	store.WrongKey: "Die Daten in diesem Ordner sind mit einem Schlüssel verschlüsselt, den seine Datei device/vault.json nicht enthält. " +
		"Legen Sie diese Datei aus einer Kopie des Ordners zurück; es ist nichts verloren.",
}

// startupErrorMessage explains why the window cannot open, in German if the system uses it and a translation exists. page is the URL of
// an already running Holdfast, or "".
func startupErrorMessage(err error, page, language string) string {
	if page != "" && language == "de" {
		return "Holdfast läuft auf diesem Datenordner bereits. Öffnen Sie in einem Browser " + page
	}
	if message, known := germanStartupErrors[fault.CodeOf(err)]; known && language == "de" {
		return message
	}
	return fault.SentenceOf(err)
}
