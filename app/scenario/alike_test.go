package scenario

import (
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/api"
)

// TestANameTypedWithoutItsAccentMakesNoStranger joins with a slip in the name of somebody who is known: nobody becomes a stranger to their own tickets without
// having said so.
func TestANameTypedWithoutItsAccentMakesNoStranger(t *testing.T) {
	t.Parallel()
	founder := desktopOn("Founder", foundSite(t, "LYO", "Jürgen Weiß"))
	founder.start(t)
	fresh := func() string { return filepath.Join(t.TempDir(), "data") }
	folder, invite := fresh(), founder.invite(t, "desktop")
	join := []string{"join", "--data", folder, invite, "--person", "Jurgen Weiss"}
	if said := failure(t, "person_known", join...); !strings.Contains(said, "Did you mean Jürgen Weiß?") || !strings.Contains(said, "--new-person") {
		t.Errorf("who joins is told: %s", said)
	}
	if people := get[api.Page](t, founder, "/people"); people.Total != 1 {
		t.Errorf("there are %d people", people.Total)
	}
	if said := failure(t, "not_found", "invite", "--data", founder.folder, "--person", "Jurgen Weis"); !strings.Contains(said, "Did you mean Jürgen Weiß?") {
		t.Errorf("who invites is told: %s", said)
	}
	named := fresh()
	succeed(t, "join", "--data", named, founder.invite(t, "desktop", "--person", "jürgen weiß"))
	if person := get[api.Page](t, founder, "/people"); person.Total != 1 {
		t.Errorf("with an invite in his name there are %d people", person.Total)
	}
	succeed(t, append(join, "--new-person")...) // the invite was not used up
	await(t, "somebody new is known", agreeTime, func() bool { return get[api.Page](t, founder, "/people").Total == 2 })
}
