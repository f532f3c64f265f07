package config

import (
	"fmt"
	"slices"

	"holdfast/backend/area"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/approval"
)

// approvalShape says who has to agree to something, with what is only said of a group in some files.
func approvalShape(means string, further ...Field) Shape {
	return group(means,
		may("days", integer("after which whoever may approve by their role may decide alone")),
		must("groups", list("each has to agree", group("", append([]Field{
			must("label", text("what people call them")),
			may("owner", flag("the owner of the service")),
			may("role", text("everybody with this role: its key")),
			may("team", text("everybody in the team of this name")),
			may("people", list("", text("a login, an e-mail address or a name"))),
			may("quorum", text("how many have to agree: any, all, a number such as 2, or a share such as 50 %; left out: any")),
			may("advisory", flag("whether their votes are advice that decides nothing")),
			may("over", text("only when the first year costs more than this, such as 1000")),
			may("asset_owner", flag("the owner of each asset that the record names")),
			may("colleagues", flag("everybody in the team that has the record")),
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
func (l *loader) usualApprovals() {
	for kind, rules := range area.RulesOf() {
		if rules.Approval == nil || l.made.Approvals[kind] != nil {
			continue
		}
		if l.made.Approvals == nil {
			l.made.Approvals = map[string]*approval.Policy{}
		}
		l.made.Approvals[kind] = rules.Approval()
	}
}

// approval gives who has to agree; nil: nobody. above is the path that the groups stand below.
func (l *loader) approval(d *document, above string, content *approvalFile) *approval.Policy {
	if content == nil {
		return nil
	}
	made := &approval.Policy{Days: content.Days}
	for i, g := range content.Groups {
		path := fmt.Sprintf("%sgroups[%d]", above, i)
		quorum, err := approval.ParseQuorum(g.Quorum)
		d.fail(path+".quorum", err)
		if g.Role != "" && len(l.roleKeys) > 0 { // where the roles cannot be read, that is said of them
			d.one(path+".role", g.Role, l.roleKeys, "role")
		}
		if !g.Owner && !g.AssetOwner && !g.Colleagues && g.Role == "" && g.Team == "" && len(g.People) == 0 {
			d.wrong(path, "This names nobody. Say owner, role, team or people.", nil)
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
func (l *loader) approvals(file string) {
	var content approvalFile
	d := l.read(file, &content)
	if d == nil {
		return
	}
	defer l.keep(d)
	if kinds := decidedKinds(); !slices.Contains(kinds, keyOf(file)) {
		d.notice(place{1, 1}, fmt.Sprintf("Nobody approves records called %q, so this file does nothing.", keyOf(file)), kinds)
		return
	}
	if l.made.Approvals == nil {
		l.made.Approvals = map[string]*approval.Policy{}
	}
	l.made.Approvals[keyOf(file)] = l.approval(d, "", &content)
}

// decidedKinds names the kinds that people approve without a form.
func decidedKinds() []string {
	var names []string
	for _, kind := range area.Kinds() {
		if kind.Has(trait.Approved) && !ticket.Is(kind.Name) {
			names = append(names, kind.Name)
		}
	}
	return names
}
