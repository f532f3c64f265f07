package remote

import (
	"testing"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/remote/remotetest"
)

func TestSigningInNeedsACurrentAccountAndProvesNoSharedAddress(t *testing.T) {
	server := remotetest.StartLDAP(t, 1,
		remotetest.Account("eva", "Eva", "eva@northlake.example"), remotetest.Account("adm", "Admin", "eva@northlake.example"),
		remotetest.Account("temp", "Tom", "tom@northlake.example", "accountExpires: 132223104000000000"),
	)
	settings := &record.State{Fields: map[string]record.Field{}}
	for field, text := range map[string]string{
		connection.FieldURL: "ldap://" + server.Address, connection.FieldUser: remotetest.Reader, directory.FieldBase: remotetest.Base,
	} {
		settings.Fields[field] = record.Field{Values: []record.Held{{Value: record.Text(text)}}}
	}
	expiry := time.Date(2020, time.January, 1, 0, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		login string
		at    time.Time
		want  string
	}{{"temp", expiry.Add(-time.Second), "tom@northlake.example"}, {"temp", expiry, "refused"}, {"adm", expiry, ""}} {
		directory, err := OpenDirectory(t.Context(), settings, remotetest.Password)
		if err != nil {
			t.Fatal(err)
		}
		got := "refused"
		entry, err := directory.SignIn(c.login, remotetest.Password, c.at)
		if directory.Close(); entry != nil {
			got = entry.Texts[identity.FieldEmail]
		}
		if got != c.want || err != nil {
			t.Errorf("%s at %s: %q, %v", c.login, c.at, got, err)
		}
	}
}
