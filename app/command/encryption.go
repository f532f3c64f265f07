package command

import (
	"cmp"
	"crypto/rand"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"holdfast/app/device/datafolder"
	"holdfast/app/device/vault"
	"holdfast/app/node/daemon"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// The environment variables that unlock an encrypted data folder. The passphrase is not a flag, because other users of the computer can
// read command lines.
const (
	passphraseVariable      = "HOLDFAST_PASSPHRASE"
	passphraseAgainVariable = "HOLDFAST_PASSPHRASE_AGAIN" // repeats the passphrase, to set it as the new one when the recovery code is used
	recoveryVariable        = "HOLDFAST_RECOVERY_CODE"
)

// recoveryCodeOnlyNotice warns that a folder that was opened with its recovery code will need the code again.
var recoveryCodeOnlyNotice = i18n.T(
	"command.recoveryCodeOnly",
	"This computer has no keyring that Holdfast can use, so the data folder will need its recovery code again at the next start. To use a passphrase instead, set it in both {{.variable}} and {{.confirmation}} when you enter the code.",
	"variable", passphraseVariable, "confirmation", passphraseAgainVariable,
)

// keys collects what may unlock the data folder: the keyring, the passphrase variables, and the recovery code from its flag or else its
// variable.
func (e *environment) keys() datafolder.Keys {
	return datafolder.Keys{
		Keyring: e.Keyring, Passphrase: cmp.Or(e.passphrase, os.Getenv(passphraseVariable)), Again: os.Getenv(passphraseAgainVariable),
		Recovery: cmp.Or(e.recovery, os.Getenv(recoveryVariable)),
	}
}

// readPassphraseFile reads the file that --passphrase-file names, if any, without its final line break.
func readPassphraseFile(e *environment) error {
	if e.passphraseFile == "" {
		return nil
	}
	text, err := daemon.ReadText(e.passphraseFile)
	if err != nil {
		return usageError{fault.MessageOf(err)}
	}
	e.passphrase = strings.TrimRight(text, "\r\n")
	return nil
}

// addEncryptFlag defines --encrypt, which encrypts a new data folder.
func addEncryptFlag(e *environment, c *cobra.Command, encrypt *bool) {
	e.boolFlag(c, encrypt, "encrypt", i18n.T(
		"command.encryptFlag", "encrypt the data folder, using this computer's keyring or the passphrase in {{.variable}}",
		"variable", passphraseVariable,
	))
}

// printRecoveryCode prints a recovery code with instructions, unless it is empty.
func printRecoveryCode(w printer, code string) {
	if code == "" {
		return
	}
	w.println(i18n.T(
		"command.recoveryCode",
		"The data folder is encrypted. Its recovery code is\n\n    {{.code}}\n\nWrite it down and keep it away from this computer. It is not shown again, and it is the only way to unlock the folder if the keyring or passphrase is lost.",
		"code", code,
	))
}

// recoveryCommand builds "holdfast recovery", which replaces the recovery code of an encrypted data folder and prints the new one.
func (e *environment) recoveryCommand() *cobra.Command {
	return &cobra.Command{
		Use: "recovery", Short: e.text(i18n.T("command.recoveryShort", "Create a new recovery code for an encrypted data folder")),
		Args: noArgs,
		Long: e.text(i18n.T(
			"command.recoveryLong", "Create a new recovery code for an encrypted data folder. The previous code stops working.",
		)),
		RunE: func(*cobra.Command, []string) error {
			exists, err := vault.Exists(e.data)
			if err != nil {
				return err
			}
			if !exists {
				return fault.New(
					fault.NotFound,
					"command.recovery",
					i18n.T(
						"command.notEncrypted",
						"The data folder {{.folder}} is not encrypted and needs no recovery code. To encrypt data, start in a new folder with --encrypt.",
						"folder", e.data,
					),
				)
			}
			keys := e.keys()
			code, err := vault.ReplaceRecoveryCode(
				e.data, vault.Credentials{Keyring: keys.Keyring, Passphrase: keys.Passphrase, Recovery: keys.Recovery}, rand.Reader,
			)
			if err != nil {
				return err
			}
			return e.print(map[string]string{"recovery": code}, func(w printer) { printRecoveryCode(w, code) })
		},
	}
}
