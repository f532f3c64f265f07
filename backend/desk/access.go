package desk

import (
	"cmp"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/service/task"
)

// Grant gives an access with what it names.
func (s *Shelf) Grant(state *record.State) governance.Grant {
	return governance.Grant{State: state, Find: s.One}
}

// Clashes reports whether a person has or awaits a right that excludes another.
func (s *Shelf) Clashes(holder, right record.ID) bool {
	return s.One(right) != nil && slices.ContainsFunc(s.Naming(governance.KindGrant, governance.FieldHolder, holder), func(other *record.State) bool {
		return slices.Contains(governance.InForce(), other.Text(trait.FieldStatus)) && governance.Exclude(s.One(right), s.Grant(other).Right())
	})
}

// Access gives the system's edits that end what has to end, put accesses before their reviewers, and make and finish the tasks. site has those of people
// without one.
func (d *Desk) Access(site string, now time.Time) (drafts []record.Draft, err error) {
	shelf := d.AgreedShelf()
	campaigns := shelf.All(governance.KindCampaign, map[string][]string{trait.FieldStatus: {governance.UnderWay}})
	homes := map[record.ID]string{}
	for _, state := range shelf.All(governance.KindGrant, map[string][]string{trait.FieldStatus: governance.InForce()}) {
		grant, holder := shelf.Grant(state), state.Ref(governance.FieldHolder)
		if homes[holder] == "" {
			homes[holder] = shelf.SiteOf(cmp.Or(shelf.One(holder), state), site)
		}
		if to, ending := grant.Next(now.In(d.ZoneOf(record.SiteSpace(homes[holder])))); to != "" {
			drafts = append(drafts, accessStep(state, to, state.Setting(governance.FieldEnding, record.Text(ending))))
			continue
		}
		for _, campaign := range campaigns {
			if campaign.Text(trait.FieldStatus) == governance.UnderWay && grant.Joins(campaign) {
				joins := record.Mutation{Op: record.OpAdd, Record: state.ID, Field: governance.FieldCampaigns, Value: record.Ref(campaign.ID)}
				drafts = append(drafts, record.Draft{Space: state.Space, Action: ActionAccess, Mutations: []record.Mutation{joins}})
			}
		}
		for _, wanted := range shelf.accessTasks(grant) {
			if wanted.Site = homes[holder]; shelf.One(wanted.ID) == nil {
				draft, _, err := d.DraftOf(Actor{}, wanted)
				if err != nil {
					return nil, err
				}
				drafts = append(drafts, draft)
			}
		}
	}
	return append(drafts, shelf.spentAccessTasks()...), shelf.Err()
}

func accessStep(state *record.State, to string, more ...record.Mutation) record.Draft {
	step := record.Mutation{Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: state.Text(trait.FieldStatus), Value: record.Text(to)}
	state.Complete(&step)
	return record.Draft{Space: state.Space, Action: ActionAccess, Mutations: append([]record.Mutation{step}, more...)}
}

// accessTasks gives those that an access calls for now. Their ids follow from the edits that caused them.
func (s *Shelf) accessTasks(grant governance.Grant) (tasks []Creation) {
	right := grant.Right()
	owner := s.One(right.Ref(trait.FieldOwner))
	add := func(cause record.EditID, verb, text string) {
		fields := map[string]record.Value{
			trait.FieldTitle: record.Text(verb + ": " + grant.Text(trait.FieldTitle)), trait.FieldDescription: record.Text(text),
			task.FieldFor: record.Ref(grant.ID), trait.FieldTeam: right.Shown(trait.FieldTeam),
		}
		if len(fields[trait.FieldTeam]) == 0 {
			fields[trait.FieldAssignee] = right.Shown(trait.FieldOwner)
		}
		tasks = append(tasks, Creation{ID: uuid.NewSHA1(grant.ID, []byte(cause.String())), Kind: task.Task, Action: ActionAccess, Fields: fields})
	}
	proof := inLanguage(owner, "Note the proof on the access. That finishes this task.", "Vermerken Sie den Nachweis am Zugriff. Das erledigt diese Aufgabe.")
	switch step := grant.Origin(trait.FieldStatus).Edit; grant.Text(trait.FieldStatus) {
	case governance.Approved:
		add(step, inLanguage(owner, "Grant", "Erteilen"), proof)
	case governance.Revoking:
		add(step, inLanguage(owner, "Take away", "Entziehen"), proof)
	}
	for _, campaign := range grant.Refs(governance.FieldCampaigns) {
		if answer := grant.Answer(campaign); answer.Word == governance.Change {
			add(answer.Edit, inLanguage(owner, "Change", "Ändern"), answer.Note)
		}
	}
	return tasks
}

// spentAccessTasks ends those that are no longer called for: as done where a proof came after them.
func (s *Shelf) spentAccessTasks() (drafts []record.Draft) {
	grants := uuid.UUIDs(s.desk.having(governance.KindGrant, nil)).Strings()
	if len(grants) == 0 {
		return nil
	}
	for _, one := range s.All(task.Task, map[string][]string{trait.FieldStatus: {task.Open}, task.FieldFor: grants}) {
		grant := s.Grant(s.One(one.Ref(task.FieldFor)))
		if grant.State == nil || one.Created.Author != (record.ID{}) || slices.ContainsFunc(s.accessTasks(grant), func(c Creation) bool { return c.ID == one.ID }) {
			continue
		}
		to, step := task.Dropped, grant.Origin(trait.FieldStatus)
		if step.At >= one.Created.At && (step.Edit == grant.Origin(governance.FieldGrantProof).Edit || grant.Text(trait.FieldStatus) == governance.Revoked) {
			to = task.Done
		}
		drafts = append(drafts, accessStep(one, to))
	}
	return drafts
}
