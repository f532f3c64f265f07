package directorysync

import (
	"context"
	"time"

	"holdfast/backend/itsm/connection"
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

// openSource opens the job's directory. Each run signs in again, because an access token lacks the permissions that were granted after it.
func (j *job) openSource(ctx context.Context) (directorySource, error) {
	secret, err := j.Secret(j.Connection)
	if err != nil {
		return nil, err
	}
	switch j.Connection.Kind {
	case connection.KindEntra:
		return clouddirectory.OpenEntra(j.Connection, secret, j.entraCache, j.Now())
	case connection.KindGoogleDirectory:
		return clouddirectory.OpenGoogle(j.Connection, secret)
	}
	directory, err := remote.OpenDirectory(ctx, j.Connection, secret)
	return ldapSource{directory, j.Now()}, err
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
