// Package routing holds the rules by which a ticket finds its owner: which member of a team gets it, and which category, service and team
// similar tickets suggest. The leader's job and the search are in service, and the routes in httpapi.
package routing

import (
	"bytes"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Candidate is a member of a team who can be given a ticket.
type Candidate struct {
	Person record.ID
	Load   int // the number of their open tickets
}

// IsAutomatic reports whether a team assigns its tickets automatically.
func IsAutomatic(team *record.State) bool {
	method := team.Text(identity.FieldAssignmentMethod)
	return !team.Archived && (method == identity.AssignRoundRobin || method == identity.AssignByLoad)
}

// Choose returns the candidate whose turn follows that of previous, who need not be a candidate. Turns go by id, so the order survives
// renames and changes of membership. Load balancing considers only the candidates with the lowest load. Without candidates it returns zero.
func Choose(method string, candidates []Candidate, previous record.ID) record.ID {
	if len(candidates) == 0 {
		return record.ID{}
	}
	candidates = slices.SortedFunc(slices.Values(candidates), func(a, b Candidate) int { return bytes.Compare(a.Person[:], b.Person[:]) })
	if method == identity.AssignByLoad {
		lowest := slices.MinFunc(candidates, func(a, b Candidate) int { return a.Load - b.Load }).Load
		candidates = slices.DeleteFunc(candidates, func(c Candidate) bool { return c.Load > lowest })
	}
	next := slices.IndexFunc(candidates, func(c Candidate) bool { return bytes.Compare(c.Person[:], previous[:]) > 0 })
	return candidates[max(next, 0)].Person
}

// Assignment is an entry of trait.FieldAssignmentLog.
type Assignment struct {
	Team, Person record.ID
	Method       string
}

// Keys in the value of an entry.
const (
	itemTeam   = "team"
	itemPerson = "person"
	itemMethod = "method"
)

// ParseAssignment reads an entry of the log.
func ParseAssignment(value record.Value) Assignment {
	entry := value.AsNamed()
	return Assignment{Team: entry[itemTeam].AsRef(), Person: entry[itemPerson].AsRef(), Method: entry[itemMethod].AsText()}
}

// Mutations returns what records the assignment on a ticket: the log entry, followed by the assignee.
func (a Assignment) Mutations(ticket *record.State) []record.Mutation {
	entry := record.Named(map[string]record.Value{
		itemTeam: record.Ref(a.Team), itemPerson: record.Ref(a.Person), itemMethod: record.Text(a.Method),
	})
	return []record.Mutation{
		{Op: record.OpAppend, Record: ticket.ID, Field: trait.FieldAssignmentLog, Item: EntryID(ticket), Value: entry},
		ticket.SetMutation(trait.FieldAssignee, record.Ref(a.Person)),
	}
}

// EntryID returns the id of a ticket's next log entry. It follows from the edits that set the team and the assignee, so an assignment that
// was proposed before either of them changed can be recognised.
func EntryID(ticket *record.State) record.ID {
	name := "assignment " + ticket.Origin(trait.FieldTeam).Edit.String() + " " + ticket.Origin(trait.FieldAssignee).Edit.String()
	return uuid.NewSHA1(ticket.ID, []byte(name))
}

// WasAttempted reports whether a ticket's next log entry exists already. A parked assignment leaves it behind, and must not be repeated.
func WasAttempted(ticket *record.State) bool {
	next := EntryID(ticket)
	return slices.ContainsFunc(ticket.Fields[trait.FieldAssignmentLog].Items, func(entry record.Item) bool { return entry.ID == next })
}

// AwaitsAssignee reports whether a team's method applies to one of its open tickets. The ticket must have reached the team after the method
// was chosen, and not by an import. It must either have no assignee, unless a person removed them since, or have an automatic one from
// another team who is not a member of this one.
func AwaitsAssignee(r record.Reader, ticket, team *record.State) bool {
	reached, assigned := ticket.Origin(trait.FieldTeam), ticket.Origin(trait.FieldAssignee)
	if !IsAutomatic(team) || reached.At < team.Origin(identity.FieldAssignmentMethod).At || isTeamImported(ticket) {
		return false
	}
	if entry, isAutomatic := trait.AutomaticAssignment(ticket); isAutomatic {
		earlier := ParseAssignment(entry.Value)
		return earlier.Team != team.ID && !identity.IsMember(r, earlier.Person, team.ID)
	}
	removedByPerson := assigned.Author != record.ID{} && assigned.At > reached.At
	return ticket.Ref(trait.FieldAssignee) == record.ID{} && !removedByPerson
}

// isTeamImported reports whether a ticket still has the team that an import gave it.
func isTeamImported(ticket *record.State) bool {
	hasSource := len(ticket.Shown(trait.FieldSource)) > 0 || len(ticket.Shown(trait.FieldSourceNumber)) > 0
	return ticket.Origin(trait.FieldTeam).On != 0 || hasSource && ticket.Origin(trait.FieldTeam).Edit == ticket.Created.Edit
}
