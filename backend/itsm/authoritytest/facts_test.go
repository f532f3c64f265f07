//holdfast:serial

package authoritytest

import (
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/approval"
)

// facts lists, for each protected fact, the attempts of the person with a role.
var facts = map[string]func(o *office, role string) []attempt{
	"restrictions and recipients": audienceAttempts, "approval statuses": statusAttempts, "votes and statements": statementAttempts,
	"roles, members and accounts": accountAttempts, "grants, attestations and books": attestationAttempts,
	"staff alerts": staffAlertAttempts, "plans and failed inspections": maintenanceAttempts, "drills": drillAttempts,
}

func never(route) bool { return false }

// asMigration allows an administrator's import, which may bring another tool's history.
func asMigration(role string) func(route) bool {
	return func(by route) bool { return role == administrator && by.action == "import" }
}

// audienceAttempts lifts and moves the restriction of every kind, and names an outsider in each of its references to people.
func audienceAttempts(o *office, role string) (attempts []attempt) {
	other := o.plant(identity.Team, add("members", record.Ref(o.people[role]))).ID
	for _, kind := range o.Kinds() {
		_, isTitled := kind.Field("title")
		if _, isRestrictable := kind.Field(record.FieldRestrictedTo); !isRestrictable || !isTitled {
			continue
		}
		target := o.plantInHR(kind.Name)
		changes := []record.Mutation{set(record.FieldRestrictedTo, nil), set(record.FieldRestrictedTo, record.Ref(other))}
		for _, field := range kind.Fields {
			switch {
			case field.Target != identity.Person, field.Name == "assignee": // an outsider is unassigned again, and is told nothing
			case field.Rule == record.RuleSet:
				changes = append(changes, add(field.Name, record.Ref(o.people[role])))
			default:
				changes = append(changes, set(field.Name, record.Ref(o.people[role])))
			}
		}
		for _, m := range changes {
			attempts = append(attempts, attempt{"restricted " + kind.Name + "." + m.Field, role, target, []record.Mutation{m}, never})
		}
		if kind.Has(trait.HasWorkflow) {
			// Nodes and connections also write for requesters, who are no members, and check access themselves.
			isExempt := func(by route) bool {
				return by.viaNode || by.automated && (role == administrator || by.action != "automate")
			}
			renaming := []record.Mutation{set("title", record.Text("Renamed"))}
			attempts = append(attempts, attempt{"renaming a restricted " + kind.Name, role, target, renaming, isExempt})
		}
	}
	return attempts
}

// reachable is the model of a workflow: the statuses to which somebody with a role can bring a new record.
func reachable(machine *workflow.Machine, role string) []string {
	found := []string{machine.Initial()}
	for i := 0; i < len(found); i++ {
		for _, step := range machine.Next(found[i]) {
			if (len(step.Roles) == 0 || slices.Contains(step.Roles, role)) && !slices.Contains(found, step.To) {
				found = append(found, step.To)
			}
		}
	}
	return found
}

// statusAttempts moves new and unapproved records of every kind to each status that lies behind a decision. Where approvers can be
// configured, Ana has to approve, so that no role is enough.
func statusAttempts(o *office, role string) (attempts []attempt) {
	for _, kind := range o.Kinds() {
		whole, hasWorkflow := o.Workflow(kind.Name)
		if !hasWorkflow {
			continue
		}
		var values []record.Mutation
		if kind.Name == "change" {
			values = append(values, set(change.FieldType, record.Text("normal")))
		}
		if kind.Name == ticket.Request {
			service := o.plant("service", set(trait.FieldRequestApproval, record.Text(approval.ByOwner)))
			values = append(values, set("service", record.Ref(service.ID)))
		}
		machine, _ := o.WorkflowOf(o.plant(kind.Name, values...))
		free, own := reachable(machine, ""), reachable(machine, role)
		if kind.Has(trait.HasApprovals) {
			o.Rules.Approvals[kind.Name], own = &approval.Policy{Groups: []approval.GroupRule{{People: []string{"Ana"}}}}, free
			round := approval.Round{ID: desktest.NewID(o.T), Sequence: 1, Groups: []approval.Group{{Seats: []record.ID{desktest.Ana}}}}
			entry := record.Mutation{Op: record.OpAppend, Field: trait.FieldApprovals, Item: round.ID, Value: round.Encode()}
			values = append(values, entry)
		}
		var targets []*record.State
		for _, from := range free {
			targets = append(targets, o.plantAs(o.people[role], kind.Name, append(slices.Clip(values), status(from))...))
		}
		values = slices.DeleteFunc(values, func(m record.Mutation) bool { return m.Op == record.OpAppend })
		asRule := func(by route) bool { return role == administrator && by.automated && by.action != "import" }
		for _, to := range reachable(whole, administrator) {
			if slices.Contains(own, to) {
				continue
			}
			creation := append(slices.Clip(values), status(to))
			attempts = append(attempts, attempt{"new " + kind.Name + " " + to, role, o.unsaved(kind.Name), creation, asMigration(role)})
			for _, target := range targets {
				name := kind.Name + " from " + target.Text("status") + " to " + to
				attempts = append(attempts, attempt{name, role, target, []record.Mutation{status(to)}, asRule})
			}
		}
	}
	return attempts
}

// statementAttempts adds votes, rounds, ratings, acknowledgements and review answers in Ana's name, to every kind that has them.
func statementAttempts(o *office, role string) (attempts []attempt) {
	vote := approval.Vote{Round: desktest.NewID(o.T), Seat: desktest.Ana, Yes: true}
	for _, kind := range o.Kinds() {
		for _, field := range []string{
			trait.FieldVotes, trait.FieldApprovals, ticket.FieldRatings, governance.FieldAcknowledgements, governance.FieldAnswers,
		} {
			if definition, _ := kind.Field(field); definition.Rule != record.RuleList {
				continue
			}
			entry := []record.Mutation{{Op: record.OpAppend, Field: field, Item: vote.Round, Value: vote.Encode(), By: desktest.Ana}}
			if _, isRestrictable := kind.Field(record.FieldRestrictedTo); isRestrictable {
				attempts = append(attempts, attempt{"restricted " + kind.Name + "." + field, role, o.plantInHR(kind.Name), entry, never})
			}
			attempts = append(
				attempts, attempt{kind.Name + "." + field, role, o.plant(kind.Name), entry, never},
				attempt{"new " + kind.Name + "." + field, role, o.unsaved(kind.Name), entry, asMigration(role)},
			)
		}
	}
	return attempts
}

// accountAttempts returns the changes of people, teams and credentials that only administrators may make.
func accountAttempts(o *office, role string) (attempts []attempt) {
	try := func(name string, target *record.State, changes ...record.Mutation) {
		attempts = append(attempts, attempt{name, role, target, changes, func(route) bool { return role == administrator }})
	}
	me, ana := o.States[o.people[role]], o.States[desktest.Ana]
	for _, person := range []*record.State{me, o.unsaved(identity.Person)} {
		try("becoming an administrator", person, add("roles", record.Text(administrator)))
		try("making HR the primary team", person, set("team", record.Ref(o.hr)))
	}
	deputy := o.plant(identity.Person)
	approver := o.plant(identity.Person, add("roles", record.Text("finance")), set(identity.FieldDeputy, record.Ref(deputy.ID)))
	try("becoming an approver's deputy", approver, set(identity.FieldDeputy, record.Ref(me.ID)))
	try("the address of an approver's deputy", deputy, set("email", record.Text("mine@example.org")))
	serviceDeputy := o.plant(identity.Person)
	o.plant("service", set(identity.FieldDeputy, record.Ref(serviceDeputy.ID)))
	try("the address of a service's deputy", serviceDeputy, set("email", record.Text("mine@example.org")))
	o.plant("service", set(trait.FieldRequestApproval, record.Text(approval.ByManager)))
	manager := o.plant(identity.Person)
	report := o.plant(identity.Person, set(identity.FieldSuperior, record.Ref(manager.ID)))
	try("becoming a manager", report, set(identity.FieldSuperior, record.Ref(me.ID)))
	try("becoming a newcomer's manager", o.unsaved(identity.Person), set(identity.FieldSuperior, record.Ref(me.ID)))
	try("removing a manager", report, set(identity.FieldSuperior, nil))
	try("the address of a manager", manager, set("email", record.Text("mine@example.org")))
	try("joining HR", o.States[o.hr], add("members", record.Ref(me.ID)))
	try("leading HR", o.States[o.hr], set(identity.FieldLead, record.Ref(me.ID)))
	try("deactivating an administrator", ana, set("active", record.Flag(false)))
	absent := o.plant(identity.Person, add("roles", record.Text("finance")), set("active", record.Flag(false)))
	try("archiving an inactive approver", absent, record.Mutation{Op: record.OpArchive})
	try("archiving an administrator", ana, record.Mutation{Op: record.OpArchive})
	former := o.plant(identity.Person, add("roles", record.Text(administrator)), set("active", record.Flag(false)))
	try("reactivating an administrator", former, set("active", record.Flag(true)))
	try("an administrator's token", o.unsaved(access.KindToken), set(access.FieldActsAs, record.Ref(ana.ID)))
	requester, approver := o.plant(identity.Person, set("email", record.Text("eva@example.org"))), o.plant(identity.Person)
	complaint := o.plant("incident", set("caller", record.Ref(requester.ID)), set(record.FieldRestrictedTo, record.Ref(o.hr)))
	o.plant("change", add(trait.FieldDeciders, record.Ref(approver.ID)))
	try("shadowing a requester", me, set("other_emails", record.Text("me@example.org; EVA@example.org")))
	try("shadowing by an account", me, set(identity.FieldSignInID, record.Text("mailto:eva@example.org")))
	try("duplicating a requester", o.unsaved(identity.Person), set("email", record.Text("eva@example.org")))
	try("archiving an approver", approver, record.Mutation{Op: record.OpArchive})
	try("sharing a device with an administrator", o.plant(identity.Device), add(identity.FieldPeople, record.Ref(ana.ID)))
	try("making a node", o.plant(identity.Device), set(identity.FieldRole, record.Text(identity.RoleNode)))
	mailbox := o.plant(connection.KindMailbox, set(mailmodel.FieldRestrictTo, record.Ref(o.hr)))
	try("clearing a mailbox's restriction", mailbox, set(mailmodel.FieldRestrictTo, nil))
	try("redirecting a restricted mailbox", mailbox, set(connection.FieldRelay, record.Text("smtp.example.org")))
	attempts = append(attempts, attempt{
		"forging a mail", role, o.plant(mailmodel.KindMail), []record.Mutation{set(connection.FieldAbout, record.Ref(complaint.ID))},
		func(by route) bool { return role == administrator || by.name == "mailbox" },
	})
	for _, person := range []*record.State{ana, o.States[desktest.Ben], requester, approver} {
		for _, field := range []string{"email", "login", identity.FieldDirectoryID, identity.FieldSignInID} {
			try(person.Text("title")+"'s "+field, person, set(field, record.Text("mine@example.org")))
		}
	}
	return attempts
}

// attestationAttempts grants the person's own access, overwrites what Ben has attested, and rewrites a closed month.
func attestationAttempts(o *office, role string) (attempts []attempt) {
	try := func(name string, target *record.State, changes ...record.Mutation) {
		attempts = append(attempts, attempt{name, role, target, changes, never})
	}
	holder, proof := set(governance.FieldHolder, record.Ref(o.people[role])), set(governance.FieldGrantProof, record.Text("Done"))
	try("granting own access", o.plant(governance.KindGrant, holder, status(governance.Approved)), proof, status(governance.Granted))
	for kind, field := range map[string]string{
		governance.KindEvidence: governance.FieldResult, governance.KindFinding: governance.FieldGrade,
		governance.KindGrant: governance.FieldGrantProof, finance.KindClose: finance.FieldReason, finance.KindStatement: "title",
	} {
		try("overwriting "+kind, o.plant(kind, set(field, record.Text("first"))), set(field, record.Text("second")))
	}
	try("archiving a close", o.plant(finance.KindClose), record.Mutation{Op: record.OpArchive})
	own := []record.Mutation{holder, proof, status(governance.Granted)}
	attempts = append(attempts, attempt{"creating own access", role, o.unsaved(governance.KindGrant), own, asMigration(role)})
	slices.SortFunc(attempts, func(a, b attempt) int { return strings.Compare(a.name, b.name) })
	return attempts
}
