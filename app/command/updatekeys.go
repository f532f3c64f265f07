package command

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/update"
	"holdfast/backend/itsm/update/selfupdate"
)

// updateKeysCommand builds "holdfast update keys". It writes to the data folder itself, because the API must not be able to add a key.
func updateKeysCommand(e *environment) *cobra.Command {
	var trust, revoke string
	c := &cobra.Command{
		Use: "keys", Args: noArgs,
		Short: e.text(i18n.T("update.keysShort", "List or change the signing keys whose updates this device installs")),
		RunE: func(*cobra.Command, []string) (err error) {
			switch {
			case trust != "" && revoke != "":
				return usageError{i18n.T("update.trustOrRevoke", "Specify either --trust or --revoke.")}
			case trust != "":
				err = setKeyTrust(e.data, trust, true)
			case revoke != "":
				err = setKeyTrust(e.data, revoke, false)
			}
			if err != nil {
				return err
			}
			return printTrustedKeys(e)
		},
	}
	e.stringFlag(c, &trust, "trust", i18n.T(
		"update.trustFlag", "minisign public key, or its file, to trust; its owner can sign programs for this device",
	))
	e.stringFlag(c, &revoke, "revoke", i18n.T(
		"update.revokeFlag", "minisign public key, or its file, to stop trusting, even if it is built in",
	))
	return c
}

// setKeyTrust trusts or revokes a key that is given as text or as a file.
func setKeyTrust(data, keyOrFile string, trusted bool) error {
	if !hasSite(data) {
		return noSiteError(data)
	}
	content, err := readUpdateFile(keyOrFile)
	if err != nil && !strings.HasPrefix(keyOrFile, "RW") {
		return err
	}
	if err != nil {
		content = []byte(keyOrFile)
	}
	key, err := selfupdate.ParseKey(string(content))
	if err != nil {
		return err // without the argument, which may be a secret key that was pasted by mistake
	}
	return selfupdate.SetTrust(data, key, trusted)
}

func noTrustedKeys() i18n.Text {
	return i18n.T(
		"update.noKeys",
		"This device trusts no signing key, so it installs no updates. Add your organisation's key with “holdfast update keys --trust”.",
	)
}

func printTrustedKeys(e *environment) error {
	keys, err := selfupdate.TrustedKeys(e.data)
	if err != nil {
		return err
	}
	rows := []map[string]string{}
	for _, key := range keys {
		rows = append(rows, map[string]string{"id": update.KeyID(key.ID()), "key": key.String()})
	}
	return e.print(map[string]any{"keys": rows}, func(w printer) {
		if len(rows) == 0 {
			w.println(noTrustedKeys())
			return
		}
		w.println(i18n.T("update.trustedKeys", "This device installs updates that are signed with these keys:"))
		for _, row := range rows {
			fmt.Fprintf(w, "  %s  %s\n", row["id"], row["key"])
		}
	})
}
