package command

import (
	"strings"
	"testing"

	"holdfast/app/desktop"
	"holdfast/app/vault"
	"holdfast/backend/core/fault"
)

func TestStartupErrorsAreTranslated(t *testing.T) {
	for code, want := range map[fault.Code]string{
		vault.PassphraseWrong: "Die Passphrase", desktop.NoWindow: "Auf diesem Computer fehlt", "new": "Something new.",
	} {
		err := fault.New(code, "test", "Something new.")
		if message := startupErrorMessage(err, "", "de"); !strings.HasPrefix(message, want) {
			t.Errorf("%s is told as %q, want %q", code, message, want)
		}
		if message := startupErrorMessage(err, "", "en"); message != "Something new." {
			t.Errorf("in English %s is told as %q", code, message)
		}
	}
}
