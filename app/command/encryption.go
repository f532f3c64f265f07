package command

import (
	"crypto/rand"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"holdfast/app/datafolder"
	"holdfast/app/vault"
	"holdfast/backend/core/fault"
)

// The environment variables that unlock an encrypted data folder. The passphrase is not a flag, because other users of the computer can
// read command lines.
const (
	passphraseVariable      = "HOLDFAST_PASSPHRASE"
	passphraseAgainVariable = "HOLDFAST_PASSPHRASE_AGAIN" // repeats the passphrase, to set it as the new one when the recovery code is used
	recoveryVariable        = "HOLDFAST_RECOVERY_CODE"
)

// recoveryCodeOnlyNotice warns that a folder that was opened with its recovery code will need the code again.
const recoveryCodeOnlyNotice = "This computer has no keyring that Holdfast can use, so the data folder needs its recovery code at the next start, too. " +
	"To open it with a passphrase from then on, set the same one in " + passphraseVariable + " and " + passphraseAgainVariable +
	" beside the code."

// keys collects what may unlock the data folder: the keyring, the passphrase variables, and the recovery code from its flag or else its
// variable.
func (e *environment) keys() datafolder.Keys {
	keys := datafolder.Keys{
		Keyring: e.Keyring, Passphrase: os.Getenv(passphraseVariable), Again: os.Getenv(passphraseAgainVariable), Recovery: e.recovery,
	}
	if keys.Recovery == "" {
		keys.Recovery = os.Getenv(recoveryVariable)
	}
	return keys
}

// addEncryptFlag defines --encrypt, which encrypts a new data folder.
func addEncryptFlag(c *cobra.Command, encrypt *bool) {
	c.Flags().BoolVar(
		encrypt, "encrypt", false, "encrypt the data folder, with this computer's keyring or with the passphrase in "+passphraseVariable,
	)
}

// printRecoveryCode prints a recovery code with instructions, unless it is empty.
func printRecoveryCode(w io.Writer, code string) {
	if code == "" {
		return
	}
	fmt.Fprintf(w, "The data folder is encrypted. Its recovery code is\n\n    %s\n\n"+
		"Write it down and keep it away from this computer: it is not shown again, and nothing else opens the folder when keyring or passphrase are lost.\n",
		code)
}

// recoveryCommand builds "holdfast recovery", which replaces the recovery code of an encrypted data folder and prints the new one.
func (e *environment) recoveryCommand() *cobra.Command {
	return &cobra.Command{
		Use: "recovery", Short: "Make a new recovery code for an encrypted data folder", Args: noArgs,
		Long: "Make a new recovery code for an encrypted data folder. The old one does not open it any more.",
		RunE: func(*cobra.Command, []string) error {
			exists, err := vault.Exists(e.data)
			if err != nil {
				return err
			}
			if !exists {
				return fault.New(
					fault.NotFound,
					"command.recovery",
					"The data folder "+e.data+
						" is not encrypted and needs no recovery code. To encrypt data, start in a new folder with --encrypt.",
				)
			}
			keys := e.keys()
			code, err := vault.ReplaceRecoveryCode(
				e.data, vault.Credentials{Keyring: keys.Keyring, Passphrase: keys.Passphrase, Recovery: keys.Recovery}, rand.Reader,
			)
			if err != nil {
				return err
			}
			return e.print(map[string]string{"recovery": code}, func(w io.Writer) { printRecoveryCode(w, code) })
		},
	}
}
