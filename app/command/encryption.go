package command

import (
	"cmp"
	"context"
	"crypto/rand"
	"net/http"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/app/device/datafolder"
	"holdfast/app/device/vault"
	"holdfast/app/node/daemon"
	"holdfast/app/program"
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

// addEncryptFlag defines --encrypt, which encrypts a node's new data folder.
func addEncryptFlag(e *environment, c *cobra.Command, encrypt *bool) {
	e.boolFlag(c, encrypt, "encrypt", i18n.T(
		"command.encryptFlag", "encrypt the data folder, using this computer's keyring or the passphrase in {{.variable}}",
		"variable", passphraseVariable,
	))
}

// addDesktopEncryptFlag defines --encrypt for a command that sets up a desktop. See encryptionChoice.
func addDesktopEncryptFlag(e *environment, c *cobra.Command) {
	e.boolFlag(c, new(bool), "encrypt", i18n.T(
		"command.desktopEncryptFlag",
		"require an encrypted data folder, using the passphrase in {{.variable}} or this computer's keyring; a desktop is encrypted by default if the keyring works, unless you add --encrypt=false",
		"variable", passphraseVariable,
	))
}

// encryptionChoice returns the value of --encrypt, and whether it applies instead of the default. The service's folder is never encrypted
// by default, because the service cannot use the keyring of the person who runs the command.
func (e *environment) encryptionChoice() (encrypt, isChosen bool) {
	encrypt, _ = e.flags.GetBool("encrypt") // The command has defined it.
	return encrypt, e.flags.Changed("encrypt") || e.isService
}

// withEncryptionChoice adds the choice, if there is one, to a request that sets up a site.
func (e *environment) withEncryptionChoice(request map[string]any) map[string]any {
	if encrypt, isChosen := e.encryptionChoice(); isChosen {
		request["encrypt"] = encrypt
	}
	return request
}

// unencryptedNotice tells the user of an unencrypted data folder how to change that.
var unencryptedNotice = i18n.T(
	"command.unencrypted", "The data on this computer is not encrypted. To encrypt it, run “holdfast encrypt”.",
)

// printNewEncryption prints the recovery code of a new data folder or, if there is none, that the folder is not encrypted.
func printNewEncryption(w printer, code string) {
	if code == "" {
		w.println(unencryptedNotice)
	}
	printRecoveryCode(w, code)
}

// printIfUnencrypted prints unencryptedNotice if it applies.
func printIfUnencrypted(ctx context.Context, w printer, conn *client) {
	var setup api.Setup
	if err := conn.call(ctx, http.MethodGet, "/setup", nil, &setup); err == nil && setup.Unencrypted {
		w.println(unencryptedNotice)
	}
}

// settleConversion completes or undoes an interrupted encryption, for a command that works on the data folder without opening it.
func (e *environment) settleConversion() error {
	return (&datafolder.Folder{Dir: e.data, Keys: e.keys()}).SettleConversion()
}

// encryptCommand builds "holdfast encrypt", which encrypts an existing data folder and prints its recovery code.
func (e *environment) encryptCommand() *cobra.Command {
	return &cobra.Command{
		Use: "encrypt", Short: e.text(i18n.T("command.encryptShort", "Encrypt an existing data folder")), Args: noArgs,
		Long: e.text(i18n.T(
			"command.encryptLong",
			"Encrypt an existing data folder with this computer's keyring, or with the passphrase in HOLDFAST_PASSPHRASE or --passphrase-file.\nThis needs room for a second copy of the data. Holdfast can keep running, but pauses meanwhile. If the command is interrupted, run it again.",
		)),
		RunE: e.connected(func(ctx context.Context, conn *client, _ []string) error {
			code, err := e.encrypt(ctx, conn)
			if err != nil {
				return err
			}
			return e.print(map[string]string{"recovery": code}, func(w printer) {
				if code == "" {
					w.println(i18n.T(
						"command.alreadyEncrypted", "The data folder is already encrypted. For a new recovery code, run “holdfast recovery”.",
					))
				} else if printRecoveryCode(w, code); e.keys().Passphrase != "" {
					w.println(i18n.T("command.passphraseAtEveryStart", "From now on, Holdfast needs the passphrase at every start."))
				}
			})
		}),
	}
}

// encrypt encrypts the data folder unless it is already, and returns its recovery code if nobody has confirmed writing that down. A
// command that was interrupted therefore shows the code when it is repeated.
func (e *environment) encrypt(ctx context.Context, conn *client) (recoveryCode string, err error) {
	var setup api.Setup
	if err := conn.call(ctx, http.MethodGet, "/setup", nil, &setup); err != nil {
		return "", err
	}
	if setup.Ready && !setup.Unencrypted {
		var secrets api.Secrets
		if setup.UnconfirmedSecrets {
			err = conn.call(ctx, http.MethodGet, "/setup/secrets", nil, &secrets)
		}
		return secrets.RecoveryCode, err
	}
	passphrase := e.keys().Passphrase
	if e.isService && passphrase == "" {
		return "", program.NodeNeedsPassphraseError()
	}
	err = conn.call(ctx, http.MethodPost, "/setup/encryption", map[string]string{"passphrase": passphrase}, &setup)
	return setup.Recovery, err
}

// printRecoveryCode prints a recovery code with instructions, unless it is empty.
func printRecoveryCode(w printer, code string) {
	if code == "" {
		return
	}
	w.println(i18n.T(
		"command.recoveryCode",
		"The data folder is encrypted. Its recovery code is\n\n    {{.code}}\n\nWrite it down and keep it away from this computer. It is the only way to unlock the folder if the keyring or passphrase is lost.",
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
			if err := e.settleConversion(); err != nil {
				return err
			}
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
						"The data folder {{.folder}} is not encrypted and needs no recovery code. To encrypt it, run “holdfast encrypt”.",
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
