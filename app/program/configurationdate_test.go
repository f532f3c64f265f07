package program

import (
	"testing"
	"time"
)

// The first configuration commit has a fixed date on every device; the site's founding time must be shown instead.
func TestAConfigurationIsNotOlderThanItsSite(t *testing.T) {
	p, _ := foundWithDraft(t)
	status, err := p.Parts().Config.Status(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if since := time.Since(*status.PublishedAt).Abs(); since > time.Hour {
		t.Errorf("the configuration of a new site was published %s ago", since)
	}
}
