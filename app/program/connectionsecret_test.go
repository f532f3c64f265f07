package program

import (
	"testing"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/connection/overview"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/site"
)

func connect(t testing.TB, p *Program, kind string, fields facts) string {
	t.Helper()
	fields["title"] = "Northlake IT"
	fields["trusted_certificate"], _ = remotetest.Certificate()
	id := callAPIAndDecode[site.RecordView](t, p, "POST", "/records/"+kind, facts{"fields": fields}).ID
	waitCommitted(t, p)
	callAPIAndDecode[overview.ConnectionSecret](t, p, "POST", "/connections/"+id+"/secret", facts{"secret": remotetest.Password})
	waitCommitted(t, p)
	return id
}

func TestANodeThatComesLaterGetsTheSecret(t *testing.T) {
	t.Parallel()
	first, second, _ := twoNodes(t, func(*Program) []string { return nil })
	id := connect(t, first, "mailbox", facts{"email": "help@northlake.example"})
	waitCaughtUp(t, second, first)
	desktop := joinDesktop(t, first, t.TempDir())
	defer closeProgram(t, desktop)
	third := openAt(t, t.TempDir())
	defer closeProgram(t, third)
	third.config.Role = Node
	if _, err := third.Join(t.Context(), api.JoinOptions{Invite: inviteFor(t, first, "node")}); err != nil {
		t.Fatal(err)
	}
	mailbox := first.site.desk.Records().Get(uuid.MustParse(id))
	for _, node := range []*Program{second, third} {
		waittest.Equal(t, "the secret that the node decrypts", remotetest.Password, func() string {
			secret, _ := node.site.keyring.Secret(mailbox)
			return secret
		})
	}
	waitCaughtUp(t, desktop, first)
	if _, err := desktop.site.keyring.Secret(mailbox); !fault.Is(err, fault.Forbidden) {
		t.Errorf("a desktop opens it: %v", err)
	}
}
