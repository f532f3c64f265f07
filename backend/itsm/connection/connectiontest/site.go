// Package connectiontest sets up connections, and the people and teams that their tests need.
package connectiontest

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/remote/remotetest"
)

// Connect creates a connection of the given kind with the certificate and the password of the test servers, waits until it is committed,
// and returns its id. It adds a title and the certificate to fields.
func Connect(t testing.TB, p *apptest.App, kind string, fields apptest.Fields) string {
	t.Helper()
	fields["title"] = "Northlake IT"
	fields["trusted_certificate"], _ = remotetest.Certificate()
	id := p.Create(t, kind, fields)
	p.WaitCommitted(t)
	apptest.Post[any](t, p, "/connections/"+id+"/secret", apptest.Fields{"secret": remotetest.Password})
	p.WaitCommitted(t)
	return id
}

// SetFlag replaces the value of a connection's switch, and waits until that is committed.
func SetFlag(t *testing.T, p *apptest.App, connection, field string, on bool) {
	t.Helper()
	state := p.Record(t, connection)
	p.CommitMutations(t, state.ID, state.SetMutation(field, record.Flag(on)))
}

// RunNow does what the button of that name does.
func RunNow(t *testing.T, p *apptest.App, connection string) {
	t.Helper()
	SetFlag(t, p, connection, "paused", false)
}

// Marker is planted in the title, notes and files of restricted records.
const Marker = "Zanzibar"

// AddHR creates the team HR, whose members are the device's user and further people.
func AddHR(t *testing.T, p *apptest.App, members ...string) string {
	t.Helper()
	id := p.Create(t, "team", apptest.Fields{"title": "HR", "members": append(members, p.Actor().Person.String())})
	p.Settle(t)
	return id
}

// AddAgent creates a technician with the address name@northlake.example.
func AddAgent(t *testing.T, p *apptest.App, name string) string {
	t.Helper()
	return p.Create(t, "person", apptest.Fields{"title": name, "email": name + "@northlake.example", "roles": []string{"technician"}})
}
