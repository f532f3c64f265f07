package config

import (
	"fmt"
	"slices"

	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
)

// approvalShape says who has to agree to something, with what is only said of a group in some files.
func approvalShape(means string, further ...Field) Shape {
	return Object(means,
		Optional("days", Integer("after which whoever may approve by their role may decide alone")),
		Required("groups", List("each has to agree", Object("", append([]Field{
			Required("label", Text("what people call them")),
			Optional("owner", Flag("the owner of the service")),
			Optional("role", Text("everybody with this role: its key")),
			Optional("team", Text("everybody in the team of this name")),
			Optional("people", List("", Text("a login, an e-mail address or a name"))),
			Optional("quorum", Text("how many have to agree: any, all, a number such as 2, or a share such as 50 %; left out: any")),
			Optional("advisory", Flag("whether their votes are advice that decides nothing")),
			Optional("over", Text("only when the first year costs more than this, such as 1000")),
			Optional("asset_owner", Flag("the owner of each asset that the record names")),
			Optional("colleagues", Flag("everybody in the team that has the record")),
		}, further...)...))),
	)
}

// approvalFile is who has to agree, as people write it.
type approvalFile struct {
	Days   int `yaml:"days"`
	Groups []struct {
		Label    string   `yaml:"label"`
		Owner    bool     `yaml:"owner"`
		Role     string   `yaml:"role"`
		Team     string   `yaml:"team"`
		People   []string `yaml:"people"`
		Quorum   string   `yaml:"quorum"`
		Advisory bool     `yaml:"advisory"`

		AssetOwner bool `yaml:"asset_owner"`
		Colleagues bool `yaml:"colleagues"`

		When map[string][]string `yaml:"when"`
		Over string              `yaml:"over"`
	} `yaml:"groups"`
}

// usualApprovals fills in who decides on the kinds whose area says it, and no file does.
func (l *Loader) usualApprovals() {
	for kind, newPolicy := range l.schema.DefaultApprovals {
		if l.config.Approvals[kind] != nil {
			continue
		}
		if l.config.Approvals == nil {
			l.config.Approvals = map[string]*approval.Policy{}
		}
		l.config.Approvals[kind] = newPolicy()
	}
}

// approval gives who has to agree; nil: nobody. above is the path that the groups stand below.
func (l *Loader) approval(d *Document, above string, content *approvalFile) *approval.Policy {
	if content == nil {
		return nil
	}
	made := &approval.Policy{Days: content.Days}
	for i, g := range content.Groups {
		path := fmt.Sprintf("%sgroups[%d]", above, i)
		quorum, err := approval.ParseQuorum(g.Quorum)
		d.AddError(path+".quorum", err)
		if g.Role != "" && len(l.roleKeys) > 0 { // where the roles cannot be read, that is said of them
			d.CheckAllowed(path+".role", g.Role, l.roleKeys, "role")
		}
		if !g.Owner && !g.AssetOwner && !g.Colleagues && g.Role == "" && g.Team == "" && len(g.People) == 0 {
			d.AddProblem(path, "This names nobody. Say owner, role, team or people.", nil)
		}
		made.Groups = append(made.Groups, approval.Asked{
			File:  d.path,
			Label: g.Label, Owner: g.Owner, Role: g.Role, Team: g.Team, People: g.People, Quorum: quorum, Advisory: g.Advisory,
			AssetOwner: g.AssetOwner, Colleagues: g.Colleagues,
			When: g.When, Over: d.price(path, g.Over, "").Once,
		})
	}
	return made
}

// approvals loads who has to agree to records of the kind that the file is called by.
func (l *Loader) approvals(file string) {
	var content approvalFile
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	if kinds := l.schema.decidedKinds(); !slices.Contains(kinds, KeyOf(file)) {
		d.AddNoticeAt(Position{1, 1}, fmt.Sprintf("Nobody approves records called %q, so this file does nothing.", KeyOf(file)), kinds)
		return
	}
	if l.config.Approvals == nil {
		l.config.Approvals = map[string]*approval.Policy{}
	}
	l.config.Approvals[KeyOf(file)] = l.approval(d, "", &content)
}

// decidedKinds names the kinds that people approve without a form.
func (s *Schema) decidedKinds() []string {
	var names []string
	for _, kind := range s.Kinds {
		if kind.Has(trait.Approved) && !kind.Has(trait.Promised) {
			names = append(names, kind.Name)
		}
	}
	return names
}
