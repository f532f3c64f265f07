package exchange

import (
	"regexp"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// awaitedParty matches the statuses that say for whom or what a ticket waits.
var awaitedParty = regexp.MustCompile(`(?i)^(awaiting|waiting|pending|on hold|wartet?|en attente|esperando|aguardando)\W+\pL`)

// serviceNowHoldReasons are the labels of the codes that ServiceNow's API returns.
var serviceNowHoldReasons = map[string]string{
	"1": "Awaiting Caller", "2": "Awaiting Evidence", "3": "Awaiting Problem", "4": "Awaiting Vendor", "5": "Awaiting Change",
}

// addHoldReason makes such a status the hold reason of a new ticket, unless a column supplies that.
func (b *rowBuilder) addHoldReason(state string) {
	t := b.table
	if b.update != nil || b.phaseOf(state) != "paused" || !t.hasField(trait.FieldHoldReason) || t.headingOf(trait.FieldHoldReason) != "" {
		return
	}
	if word := t.cellOf(b.cells, trait.FieldStatus); awaitedParty.MatchString(word) {
		b.setDefault(trait.FieldHoldReason, record.Text(word), nil)
	}
}
