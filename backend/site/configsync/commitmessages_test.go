package configsync

import (
	"testing"

	"holdfast/backend/core/i18n"
)

func TestOnlyGeneratedCommitMessagesAreTranslated(t *testing.T) {
	for message, want := range map[string]string{
		"Change the configuration": "Konfiguration ändern",
		"Edit sla.yaml":            "sla.yaml bearbeiten",
		"Revert 0123abc":           "0123abc zurücksetzen",
		"Take back 0123abc":        "0123abc zurücksetzen",
		"Edit the SLA policies":    "Edit the SLA policies",
	} {
		if got := i18n.For("de").Text(commitMessageText(message)); got != want {
			t.Errorf("%q is shown as %q, want %q", message, got, want)
		}
	}
}
