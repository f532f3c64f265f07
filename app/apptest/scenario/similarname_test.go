package scenario

import (
	"path/filepath"
	"strings"
	"testing"

	"holdfast/backend/site"
)

// Joining with a near miss of a known person's name must not create a second person, who would not own their tickets, unless the user
// asks for that.
func TestANameTypedWithoutItsAccentCreatesNoDuplicatePerson(t *testing.T) {
	t.Parallel()
	founder := newDesktop("Founder", initSite(t, "LYO", "Jürgen Weiß"))
	founder.start(t)
	fresh := func() string { return filepath.Join(t.TempDir(), "data") }
	folder, invite := fresh(), founder.invite(t, "desktop")
	join := []string{"join", "--data", folder, invite, "--person", "Jurgen Weiss"}
	if said := expectFailure(t, "person_known", join...); !strings.Contains(said, "Did you mean Jürgen Weiß?") ||
		!strings.Contains(said, "--new-person") {
		t.Errorf("who joins is told: %s", said)
	}
	if people := get[site.Page](t, founder, "/people"); people.Total != 1 {
		t.Errorf("there are %d people", people.Total)
	}
	if said := expectFailure(
		t, "not_found", "invite", "--data", founder.folder, "--person", "Jurgen Weis",
	); !strings.Contains(said, "Did you mean Jürgen Weiß?") {
		t.Errorf("who invites is told: %s", said)
	}
	named := fresh()
	mustRun(t, "join", "--data", named, founder.invite(t, "desktop", "--person", "jürgen weiß"))
	if person := get[site.Page](t, founder, "/people"); person.Total != 1 {
		t.Errorf("with an invite in his name there are %d people", person.Total)
	}
	mustRun(t, append(join, "--new-person")...) // The invite was not used up.
	await(t, "somebody new is known", syncTimeout, func() bool { return get[site.Page](t, founder, "/people").Total == 2 })
}
