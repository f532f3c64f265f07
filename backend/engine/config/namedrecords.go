package config

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/task"
)

// NamedRecord is a name by which a configuration file refers to a record.
type NamedRecord struct {
	File, Label string // Label is what the file calls itself, or ""
	Kind, Name  string
	// Meaning is record.Statement for a name that only a merge passes on, such as the party of an agreement.
	Meaning record.Meaning
}

// NamedRecords returns every name of a record in the configuration once, sorted by file.
func (c *Configuration) NamedRecords() []NamedRecord {
	n := nameCollector{kinds: c.Kinds()}
	for i := range c.Automation {
		n.addRule(&c.Automation[i])
	}
	for _, macro := range c.Macros {
		n.in(macro.Do.File, macro.Label).addFields(macro.Do.Fields, macro.Kinds...)
	}
	for _, recurring := range c.Recurring {
		n.in(recurring.File, recurring.Label).addFields(recurring.Fields, recurring.Kind)
		n.add(identity.Site, record.Statement, recurring.Sites...)
	}
	for _, template := range c.Templates {
		n.in(template.File, template.Label).addFields(template.Fields, template.Kind)
		n.addTasks(template.Tasks)
	}
	for _, reply := range c.Replies {
		n.in(reply.File, reply.Label).addFields(reply.Fields, reply.Kind)
	}
	for i := range c.Forms {
		form := &c.Forms[i]
		n.in(form.File, form.Label).add("service", record.Duty, form.Services...)
		n.add(identity.Site, record.Statement, form.Sites...)
		for _, planned := range form.Tasks {
			n.add(identity.Team, record.Duty, planned.Team)
		}
		n.addApprovers(form.Approval, form.Label)
	}
	for _, policy := range c.Approvals {
		n.addApprovers(policy, "")
	}
	for _, teams := range []map[string]string{c.Restrictions.Kinds, c.Restrictions.Forms, c.Restrictions.Categories} {
		for _, team := range teams {
			n.in(FileRestrictions, "").add(identity.Team, record.Duty, team)
		}
	}
	for _, policy := range c.SLA {
		n.in(policy.File, policy.Label).add(identity.Site, record.Statement, policy.Sites...)
		for i := range policy.TargetSets {
			for _, agreement := range policy.TargetSets[i].Agreements {
				n.in(agreement.File, policy.Label).add(identity.Team, record.Statement, agreement.Party)
			}
		}
	}
	for _, dashboard := range c.Dashboards {
		for i := range dashboard.Tiles {
			n.in(DashboardPath(dashboard.Key), dashboard.Label).addFilters(dashboard.Tiles[i].Where, dashboard.Tiles[i].With)
		}
	}
	for _, section := range c.schema.Sections {
		if section.NamedRecords != nil {
			n.names = append(n.names, section.NamedRecords(c)...)
		}
	}
	slices.SortFunc(n.names, func(a, b NamedRecord) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Meaning, b.Meaning), cmp.Compare(a.Kind+a.Name, b.Kind+b.Name))
	})
	return slices.Compact(n.names)
}

// nameCollector gathers the names of one file after another.
type nameCollector struct {
	kinds       record.Catalogue
	file, label string
	names       []NamedRecord
}

func (n *nameCollector) in(file, label string) *nameCollector {
	n.file, n.label = file, label
	return n
}

func (n *nameCollector) add(kind string, meaning record.Meaning, names ...string) {
	for _, name := range names {
		if name != "" && name != automation.EmptyValue && name != automation.Me {
			n.names = append(n.names, NamedRecord{n.file, n.label, kind, name, meaning})
		}
	}
}

// targetsOf returns the kinds to which a field of the given kinds refers. The kind "" stands for all.
func (n *nameCollector) targetsOf(field string, kinds []string) (targets []string) {
	for i := range n.kinds {
		if !slices.Contains(kinds, n.kinds[i].Name) && !slices.Contains(kinds, "") {
			continue
		}
		definition, _ := n.kinds[i].Field(field)
		if definition.Type == record.TypeRef || definition.Type == record.TypeText && definition.Target != "" {
			targets = append(targets, definition.Target)
		}
	}
	return targets
}

func (n *nameCollector) addFields(values map[string]string, kinds ...string) {
	for field, value := range values {
		for _, target := range n.targetsOf(field, kinds) {
			n.add(target, record.Duty, value)
		}
	}
}

func (n *nameCollector) addTasks(tasks []task.Planned) {
	for _, planned := range tasks {
		n.add(identity.Team, record.Duty, planned.Team)
	}
}

func (n *nameCollector) addRule(rule *automation.Rule) {
	n.in(rule.Do.File, rule.Label).addFields(rule.Do.Fields, rule.Kinds...)
	n.add(identity.Site, record.Statement, slices.Concat(rule.Sites, rule.OtherThanSites)...)
	for _, post := range rule.Do.Chat {
		n.add(automation.ChannelKind, record.Duty, post.Channel)
	}
	for _, condition := range slices.Concat(rule.If, rule.Unless) {
		for _, target := range n.targetsOf(condition.Field, rule.Kinds) {
			if target == identity.Person {
				n.add(target, record.Statement, condition.Values...)
			} else {
				n.add(target, record.Duty, condition.Values...)
			}
		}
	}
}

func (n *nameCollector) addApprovers(policy *approval.Policy, label string) {
	if policy == nil {
		return
	}
	for _, group := range policy.Groups {
		n.in(group.File, label).add(identity.Team, record.Duty, group.Team)
		n.add(identity.Person, record.Duty, group.People...)
	}
}

// NamedInFilters returns the names of records in the filters of a list or report, and in those of a report's divisor, which may be "".
func NamedInFilters(kinds record.Catalogue, filters []string, divisor string) []NamedRecord {
	n := nameCollector{kinds: kinds}
	n.addFilters(filters, divisor)
	return slices.Compact(n.names)
}

// addFilters reads FIELD:VALUE, FIELD=VALUE and FIELD!=VALUE. A field may be that of another record, as in caller.team.
func (n *nameCollector) addFilters(filters []string, divisor string) {
	_, encoded, _ := strings.Cut(divisor, "?")
	options, _ := url.ParseQuery(encoded) // running the report shows what is malformed
	for _, filter := range slices.Concat(filters, options["where"]) {
		at := strings.IndexAny(filter, ":=")
		if at < 0 {
			continue
		}
		field := strings.Trim(filter[strings.LastIndex(filter[:at], ".")+1:at], "! ")
		targets := append(n.targetsOf(field, []string{""}), n.targetsOf(record.CustomFieldPrefix+field, []string{""})...)
		if kind, known := n.kinds.Kind(strings.TrimPrefix(field, "linked_")); known {
			targets = append(targets, kind.Name)
		}
		for _, target := range slices.Compact(targets) {
			n.add(target, record.Statement, strings.TrimSpace(filter[at+1:]))
		}
	}
}
