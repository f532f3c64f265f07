package offlinetest

import (
	"github.com/google/uuid"

	"holdfast/app/apptest"
)

// register scans one of two labels, so that most are registered twice. Ana's phone is online.
func (x *trial) register(s step) *deed {
	label, name := x.word("L-", s.variant), x.word("Projector", len(x.deeds))
	input := object{"code": label, "fields": object{"name": name, "class": "other"}}
	if s.by == dora {
		x.outbox = append(x.outbox, x.phone.NewAction("register-asset", uuid.NewString(), input))
	} else {
		x.leader.OnPhone(x.people[s.by]).Do(x.t, "register-asset", uuid.NewString(), input)
	}
	return &deed{kind: "asset", creates: []string{label}, label: label, values: object{"name": name}}
}

// labelsLeadToWhatWasTyped requires one asset for each label, on which everybody finds the name that they entered.
func (x *trial) labelsLeadToWhatWasTyped() {
	for _, d := range x.deedsWhere(func(d *deed) bool { return d.label != "" }) {
		found := apptest.Get[struct{ Records []reference }](x.t, x.leader, "/records?view=all&kind=asset&filter=asset_tag:"+d.label).Records
		if name, _ := d.values["name"].(string); len(found) != 1 || !x.canRead(d.by, found[0].ID, name) {
			x.violate("the label leads to %d assets, and not to what was typed: %v", len(found), d)
		}
	}
}
