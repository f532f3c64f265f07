package command_test

import (
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/command"
)

func TestRecordCommandsRestrictByTeamName(t *testing.T) {
	_, data := useTempHome(t)
	must(t, createSite(t, data).Close())
	newIncident := func(want, title string, more ...string) string {
		return expectOutput(t, command.ExitDone, want,
			append([]string{"new", "incident", "title=" + title, "caller_name=Eva", "channel=phone"}, more...)...)
	}
	expectOutput(t, command.ExitDone, "Hanna", "new", "person", "title=Hanna")
	expectOutput(t, command.ExitDone, "Hanna", "new", "team", "title=HR", "members+=Hanna")
	expectOutput(t, command.ExitDone, "Ana", "new", "team", "title=Security", "members+=me")
	newIncident("INC-LYO-00001", "Printer jams")
	columns, _, _ := strings.Cut(expectOutput(t, command.ExitDone, "Printer jams", "list", "incident", "--csv"), "\n")

	newIncident("Security", "Phishing", "restricted_to=Security")
	expectOutput(t, command.ExitDone, columns+",restricted_to\n", "list", "incident", "--csv")
	expectOutput(t, command.ExitDone, "Phishing", "list", "incident", "--filter", "restricted_to:Security")

	newIncident("Restricted record", "Dismissal", "restricted_to=HR")
	expectOutput(t, command.ExitDone, "INC-LYO-00001  Restricted record", "change", "INC-LYO-00001", "restricted_to=HR")
	refusal := expectOutput(t, command.ExitFailed, "INC-LYO-00001 is a restricted record", "show", "INC-LYO-00001")
	apptest.AssertContains(t, refusal, "(restricted: api.find)")
	expectOutput(t, command.ExitDone, "INC-LYO-00001 Restricted record", "change", "Phishing", "links+=INC-LYO-00001")
	shown := expectOutput(t, command.ExitDone, "Phishing", "change", "Phishing", "links-=INC-LYO-00001")
	if strings.Contains(shown, "00001") {
		t.Errorf("the link was not removed:\n%s", shown)
	}
}

func TestOutputForPeopleNamesTheTeamOfARestrictedSpace(t *testing.T) {
	p := apptest.New(t, apptest.Joinable())
	p.AddDesktop(t, "Ben").Stop(t) // a bundle needs another device that can read it
	team := p.CreateTeam(t, "Security", p)
	p.CreateIncident(t, apptest.Fields{"restricted_to": team})
	p.WaitCommitted(t)
	key, err := p.Parts().Cluster.RecoveryKey(t.Context(), false)
	must(t, err)
	p.Stop(t)
	file := filepath.Join(t.TempDir(), "all.bundle")
	for _, args := range [][]string{
		{"status"}, {"bundle", "export", "--commits", "all", file}, {"bundle", "inspect", file}, {"bundle", "import", file},
	} {
		output := expectOutput(t, command.ExitDone, "restricted to Security", append(args, "--data", p.DataFolder())...)
		apptest.AssertOmits(t, output, "team/")
	}
	expectOutput(t, command.ExitDone, `"team/`, "status", "--json", "--data", p.DataFolder())

	backup := filepath.Join(t.TempDir(), "backup")
	expectOutput(t, command.ExitDone, "", "backup", backup, "--data", p.DataFolder())
	restore := []string{"restore", backup, "--recovery-key", key, "--data", filepath.Join(t.TempDir(), "restored")}
	apptest.AssertOmits(t, expectOutput(t, command.ExitDone, "restricted to Security", restore...), "team/")
}
