package connection

import "testing"

func TestStoredMessageFindsTheTranslatableText(t *testing.T) {
	for stored, id := range map[string]string{
		SecretMissing.String(): SecretMissing.ID(),
		WebhookGone:            "integration.webhookGone",
		"550 No such mailbox":  "",
	} {
		if got := StoredMessage(stored); got.ID() != id || id == "" && got.String() != stored {
			t.Errorf("%q: got %q with id %q, want id %q", stored, got, got.ID(), id)
		}
	}
}
