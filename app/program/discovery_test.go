package program

import (
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/waittest"
)

// A newly founded site runs no discovery. That changes with the second device, on both devices and after a restart.
func TestTheOnlyDeviceLooksForNobody(t *testing.T) {
	folder := t.TempDir()
	first := foundSite(t, folder)
	if !first.site.cluster.IsOnlyDevice() {
		t.Error("a site that was just begun looks for others")
	}
	second := openAt(t, t.TempDir())
	defer closeProgram(t, second)
	if _, err := second.Join(t.Context(), api.JoinOptions{Invite: inviteFor(t, first, "desktop"), Person: "Ben"}); err != nil {
		t.Fatal(err)
	}
	if second.site.cluster.IsOnlyDevice() {
		t.Error("a device that joined looks for nobody")
	}
	waittest.True(t, "the node to know of the second device", func() bool { return !first.site.cluster.IsOnlyDevice() })
	closeProgram(t, first)
	first = openAt(t, folder)
	defer closeProgram(t, first)
	if first.site.cluster.IsOnlyDevice() {
		t.Error("after a start, the site's first device looks for nobody")
	}
}
