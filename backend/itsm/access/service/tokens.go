package service

import (
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/monitoring/alert"
)

// TokenAccess is what an API token grants.
type TokenAccess struct {
	Token      record.ID
	Person     record.ID // as whom it acts
	Write      bool
	Kinds      []string        // the record types that it covers; all if empty
	Restricted bool            // whether it sees the restricted records of the person's teams
	issuers    []*record.State // see lesserIssuers
}

// AuthorizeToken returns the person as whom an API token acts, and its scope. Only committed records count. It fails with
// fault.Forbidden if the token is unknown, expired or lapsed, or if the person is inactive or has a permission that the issuer lacks.
func AuthorizeToken(d *desk.Desk, token string, now time.Time) (TokenAccess, error) {
	const op = "program.ScriptOf"
	records := d.CommittedRecords()
	state := records.Get(access.TokenRecord(token))
	if !alert.IsTokenValid(access.KindToken, state, token, now) {
		return TokenAccess{}, fault.New(
			fault.Forbidden, op,
			i18n.T(
				"integration.invalidToken",
				"The API token is unknown or has expired. Create a token under Integrations, and send it as a bearer token.",
			),
		)
	}
	person := records.Get(state.Ref(access.FieldActsAs))
	if person == nil || !identity.IsActive(person) {
		return TokenAccess{}, fault.New(
			fault.Forbidden, op,
			i18n.T(
				"integration.tokenUserInactive",
				"The user that this API token acts as is inactive. Select another user on the token's page.",
			),
		)
	}
	issuers := lesserIssuers(records, state)
	for _, issuer := range issuers {
		if permission := permissionBeyond(records, issuer.Texts(identity.FieldRoles), person); permission != "" {
			return TokenAccess{}, fault.New(fault.Forbidden, op, i18n.T(
				"integration.tokenExceedsIssuer",
				"This API token acts as a person with the permission {{.permission}}, which its issuer does not have. "+
					"Ask an administrator to generate it again.",
				"permission", permission,
			))
		}
	}
	if err := UseToken(d, state); err != nil {
		return TokenAccess{}, err
	}
	return TokenAccess{
		Token: state.ID, Person: person.ID, Write: state.Text(access.FieldRights) == access.ReadWrite, issuers: issuers,
		Kinds: state.Texts(access.FieldTokenKinds), Restricted: state.Shown(access.FieldSeesRestricted).AsFlag(),
	}, nil
}

// lesserIssuers returns who generated a token's secret and who chose its person afterwards, except administrators and that person.
func lesserIssuers(records *desk.RecordCache, token *record.State) (issuers []*record.State) {
	secret := token.Origin(alert.FieldToken)
	for _, origin := range []record.Origin{secret, token.Origin(access.FieldActsAs)} {
		issuer := records.Get(origin.Author)
		if issuer != nil && origin.At >= secret.At && issuer.ID != token.Ref(access.FieldActsAs) &&
			!hasAdministratorRole(records, issuer) {
			issuers = append(issuers, issuer)
		}
	}
	return issuers
}

// CheckDrafts refuses the edits of a token that its issuer could not make in the person's name, such as votes and attestations.
func (a TokenAccess) CheckDrafts(d *desk.Desk, drafts []record.Draft) error {
	for _, issuer := range a.issuers {
		for _, draft := range drafts {
			draft.Author, draft.Mutations = issuer.ID, slices.Clone(draft.Mutations)
			votes := false
			for i := range draft.Mutations {
				m := &draft.Mutations[i]
				m.By, votes = a.Person, votes || m.Field == trait.FieldVotes
			}
			if err := d.CheckProtectedFacts(d.Views(), draft); votes || fault.Is(err, fault.Forbidden) {
				return fault.New(fault.Forbidden, "integration.CheckDrafts", i18n.T(
					"integration.tokenOfOther",
					"This API token was issued for another person, so it cannot vote, attest or grant access in their name. "+
						"Ask an administrator to generate it again.",
				))
			} else if err != nil {
				return err
			}
		}
	}
	return nil
}

// guardTokenKinds refuses to add an unknown record type to an API token's scope, where it would match nothing. One that is already stored
// can be removed.
func guardTokenKinds(c *desk.GuardContext) (*record.Reason, error) {
	m := c.Mutation
	if m.Field != access.FieldTokenKinds || m.Op != record.OpAdd {
		return nil, nil
	}
	if _, known := c.Desk.Kinds().Kind(m.Value.AsText()); known {
		return nil, nil
	}
	return desk.Invalid(i18n.T(
		"integration.unknownTokenKind",
		"“{{.name}}” is not a record type. Enter the token's record types by key, such as incident or change.",
		"name", m.Value.AsText(),
	)), nil
}

// guardTokenPerson refuses to create or edit an API token whose person has a permission that the responsible person lacks. Archiving a
// token only revokes it.
func guardTokenPerson(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if c.IsAdministrator || m.Op == record.OpArchive || c.KindOf(m.Record) != access.KindToken {
			continue
		}
		for _, person := range peopleOfToken(c, m) {
			if permission := permissionBeyond(c.Records, c.Roles, person); permission != "" {
				return desk.Forbidden(i18n.T(
					"integration.tokenExceedsAuthor",
					"This API token acts as a person with the permission {{.permission}}, which you do not have. Create a token for another person, or ask an administrator.",
					"permission", permission,
				)), nil
			}
		}
	}
	return nil, nil
}

// peopleOfToken returns the people as whom an API token may act before and after a mutation.
func peopleOfToken(c *desk.GuardContext, m *record.Mutation) (people []*record.State) {
	for _, pair := range m.Pairs() {
		if pair.Field == access.FieldActsAs {
			people = append(people, c.Records.Get(pair.Value.AsRef()))
		}
	}
	if token := c.Existing(m.Record); token != nil {
		for _, held := range token.Fields[access.FieldActsAs].Values {
			people = append(people, c.Records.Get(held.Value.AsRef()))
		}
	}
	return slices.DeleteFunc(people, func(person *record.State) bool { return person == nil })
}
