package connector

import (
	"context"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/people"
	"holdfast/backend/remote"
	"holdfast/backend/remote/clouddirectory"
)

// directorySource is an open directory of any kind.
type directorySource interface {
	// Read returns all accounts and the members of the named groups. A partial result would turn people into leavers, so it is an error.
	Read(ctx context.Context, groups []string) (people.Listing, error)
	Close() error
}

// OpenDirectory connects to an LDAP directory with its service account.
func (c *Connector) OpenDirectory(ctx context.Context, directory *record.State) (*remote.Directory, error) {
	password, err := c.Secret(directory)
	if err != nil {
		return nil, err
	}
	return remote.OpenDirectory(ctx, directory, password)
}

// openSource opens the job's directory. Each run signs in again, because an access token lacks the permissions that were granted after it.
func (j *job) openSource(ctx context.Context) (directorySource, error) {
	secret, err := j.Secret(j.connection)
	if err != nil {
		return nil, err
	}
	switch j.connection.Kind {
	case connection.KindEntra:
		return clouddirectory.OpenEntra(j.connection, secret, j.entraCache, j.Services.Now())
	case connection.KindGoogleDirectory:
		return clouddirectory.OpenGoogle(j.connection, secret)
	}
	directory, err := remote.OpenDirectory(ctx, j.connection, secret)
	return ldapSource{directory, j.Services.Now()}, err
}

// ldapSource reads an LDAP directory, whose connection ends with the context that opened it.
type ldapSource struct {
	*remote.Directory
	now time.Time
}

// Read implements directorySource.
func (s ldapSource) Read(_ context.Context, groups []string) (listing people.Listing, err error) {
	if listing.Entries, err = s.People(s.now); err == nil {
		listing.Members, listing.MissingGroups, err = s.GroupMembers(groups)
	}
	return listing, err
}
