package release_test

import (
	"testing"

	"holdfast/backend/itsm/change/release"
)

var headings = release.Headings{New: "New", Solved: "Solved", Outage: "Meanwhile"}

func TestNotesListTheContentOfARelease(t *testing.T) {
	client := release.Item{Number: "CHG-LYO-00001", Title: "VPN client 5.2", Reason: "\n- Older ones lose their tunnel.\n\nMore of it."}
	got := release.DraftNotes(release.Content{
		Changes: []release.Item{client, {Title: "New icons"}},
		Fixes:   []release.Item{{Number: "PRB-LYO-00001", Title: "The tunnel breaks"}},
		Outage:  []release.Item{{Title: "VPN client 5.2"}},
	}, headings)
	want := `## New

- VPN client 5.2: Older ones lose their tunnel. (CHG-LYO-00001)
- New icons

## Solved

- The tunnel breaks (PRB-LYO-00001)

## Meanwhile

- VPN client 5.2`
	if got != want {
		t.Errorf("the notes are\n%s\nwant\n%s", got, want)
	}
}

func TestAnEmptyReleaseHasNoNotes(t *testing.T) {
	if got := release.DraftNotes(release.Content{}, headings); got != "" {
		t.Errorf("got %q", got)
	}
}
