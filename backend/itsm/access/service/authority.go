package service

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/itsm/migration"
)

// SourceFields are the settings that decide what a connection reads, where it sends, and whose word it takes for a sign-in.
var SourceFields = []string{
	connection.FieldURL, connection.FieldCertificate, connection.FieldUser, directory.FieldBase, directory.FieldFilter,
	directory.FieldGroupBase, connection.FieldTenant, connection.FieldClient, connection.FieldSignInURL, connection.FieldGraphURL,
	directory.FieldAdministrator, connection.FieldAdminAPIURL, directory.FieldScopeGroup, directory.FieldOrgUnit, directory.FieldGuests,
	identity.FieldEmail, connection.FieldSignIn, connection.FieldIMAP, connection.FieldSMTP, connection.FieldRelay,
	mailmodel.FieldRelayUser, mailmodel.FieldFolder, mailmodel.FieldAuthServers, connection.FieldIssuer, access.FieldDirectory,
	migration.FieldTool, migration.FieldFilter, migration.FieldStatuses,
}

// Authority is what a connection may do: no more than each author of its source settings and secrets, until an administrator confirms it.
// Like the record cache that it is read from, it serves one operation.
type Authority struct {
	records *desk.RecordCache
	authors []record.ID // the least privileged first; none if the connection is confirmed
}

// AuthorityOf returns the authority of a connection with the settings in conn.
func AuthorityOf(records *desk.RecordCache, conn *record.State) Authority {
	writer, authors := writerOf(records, conn)
	if len(writer.Facts) == 0 || writer.OnBehalfOf(records.Desk()) == (record.ID{}) {
		authors = nil
	}
	return Authority{records, authors}
}

// Responsible returns the value of Draft.OnBehalfOf for the connection's edits.
func (a Authority) Responsible() record.ID { return cmp.Or(a.authors...) }

// IsConfirmed reports whether no person limits the connection.
func (a Authority) IsConfirmed() bool { return len(a.authors) == 0 }

// Allows reports whether the connection may make a system edit. A read error is kept in the record cache.
func (a Authority) Allows(draft record.Draft) bool {
	d := a.records.Desk()
	for _, draft.OnBehalfOf = range a.authors {
		if err := d.CheckProtectedFacts(d.Views(), draft); err != nil {
			if !slices.Contains([]fault.Code{fault.Forbidden, fault.Invalid, fault.Conflict, desk.DutiesNotSeparated}, fault.CodeOf(err)) {
				a.records.Fail(err)
			}
			return false
		}
	}
	return true
}

// Limit returns a system edit on behalf of the responsible person, without the mutations that the connection may not make.
func (a Authority) Limit(draft record.Draft) (allowed record.Draft, held []record.Mutation) {
	if draft.OnBehalfOf = a.Responsible(); a.Allows(draft) {
		return draft, nil
	}
	allowed = draft
	allowed.Mutations = nil
	for _, m := range draft.Mutations {
		if allowed.Mutations = append(allowed.Mutations, m); !a.Allows(allowed) {
			allowed.Mutations, held = allowed.Mutations[:len(allowed.Mutations)-1], append(held, m)
		}
	}
	return allowed, held
}

// IsTrusted reports whether administrators have chosen or confirmed the connection's servers.
func (a Authority) IsTrusted() bool {
	return !a.hasLesserAuthor(func(*record.State) bool { return true })
}

// MaySignIn reports whether all the connections may vouch for a person, who may be nil, or carry their sign-in link.
func MaySignIn(records *desk.RecordCache, person *record.State, connections ...*record.State) bool {
	wouldGain := func(author *record.State) bool {
		return person != nil && author.ID != person.ID && isProtectedFrom(records, author.Texts(identity.FieldRoles), person)
	}
	isUnsafe := func(conn *record.State) bool { return AuthorityOf(records, conn).hasLesserAuthor(wouldGain) }
	return !slices.ContainsFunc(connections, isUnsafe) && records.Err() == nil
}

// MayCarry reports whether a mailbox may send email about a record, which whoever chose its server could read.
func (a Authority) MayCarry(about *record.State) bool {
	team := a.records.Get(about.RestrictedTo())
	return team == nil || !a.hasLesserAuthor(func(author *record.State) bool { return !identity.BelongsTo(author, team) })
}

// hasLesserAuthor reports whether an author without an administrator's role matches. The roles of an inactive author count, so that
// email and sign-in outlast the account of whoever set them up.
func (a Authority) hasLesserAuthor(matches func(author *record.State) bool) bool {
	return slices.ContainsFunc(a.authors, func(id record.ID) bool {
		author := cmp.Or(a.records.Get(id), &record.State{ID: id})
		return !hasAdministratorRole(a.records, author) && matches(author)
	})
}

// connectionWriters returns the connections for the administrators' review.
func connectionWriters(records *desk.RecordCache) (writers []desk.AutomatedWriter) {
	for _, conn := range connectionservice.Connections(records) {
		writer, _ := writerOf(records, conn)
		writers = append(writers, writer)
	}
	return writers
}

// writerOf returns a connection as an automated writer, and the authors of its source settings and secrets, the least privileged first.
func writerOf(records *desk.RecordCache, conn *record.State) (writer desk.AutomatedWriter, authors []record.ID) {
	digest := sha256.New()
	for _, origin := range sourceOrigins(records, conn) {
		if origin.Author == (record.ID{}) {
			continue
		}
		if digest.Write([]byte(origin.Edit.String())); !slices.Contains(authors, origin.Author) {
			authors = append(authors, origin.Author)
		}
	}
	slices.SortStableFunc(authors, func(a, b record.ID) int { return cmp.Compare(rankOf(records, a), rankOf(records, b)) })
	return desk.AutomatedWriter{
		Key: fmt.Sprintf("%s %x", conn.ID, digest.Sum(nil)), Label: conn.Text(trait.FieldTitle), Record: conn.ID,
		Person: cmp.Or(authors...), Facts: factsOf(conn),
	}, authors
}

// sourceOrigins returns the edits behind a connection's source settings and secrets.
func sourceOrigins(records *desk.RecordCache, conn *record.State) (origins []record.Origin) {
	for _, field := range SourceFields {
		if conn.Fields[field].Rule == record.RuleSet { // its members have no authors
			origins = append(origins, connectionservice.EditsByPeople(records, conn.ID, field)...)
		} else {
			origins = append(origins, conn.Origin(field))
		}
	}
	for _, holder := range connection.SecretHolders(conn) {
		if secret := records.Get(connection.SecretID(holder.ID)); secret != nil {
			origins = append(origins, connectionservice.SecretOrigin(records, secret))
		}
	}
	return origins
}

// factsOf returns the protected facts that a connection may affect.
func factsOf(conn *record.State) []desk.ProtectedFact {
	switch {
	case len(conn.Shown(directory.FieldGroupMappings)) > 0:
		return []desk.ProtectedFact{desk.FactMembership, desk.FactRoles, desk.FactSignIn}
	case connection.IsDirectory(conn.Kind), conn.Kind == connection.KindPortal:
		return []desk.ProtectedFact{desk.FactSignIn}
	case conn.Kind == connection.KindMailbox:
		return []desk.ProtectedFact{desk.FactRestrictions, desk.FactSignIn}
	case conn.Kind == connection.KindAPIImport:
		return []desk.ProtectedFact{desk.FactApprovals, desk.FactRestrictions}
	}
	return nil
}
