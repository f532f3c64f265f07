package service

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/contract/supplier"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
)

// packRotaDays is how far ahead the pack lists on-call shifts. It spans several of the pack's weekly renewals.
const packRotaDays = 28

// unbreakable returns a phone number with non-breaking spaces.
func unbreakable(phone string) string { return strings.ReplaceAll(phone, " ", "\u00a0") }

// phoneOf returns a person's emergency number, or else their usual one, or a dash.
func (p *packBuilder) phoneOf(person *site.Ref) string {
	var phone string
	if person != nil {
		id, _ := site.ParseID(person.ID) // an invalid id matches nobody
		phone = cmp.Or(emergencyContact(p.ReadContext, id), &EmergencyContact{}).Phone
	}
	return cmp.Or(unbreakable(phone), "–")
}

// addOnCall adds a chapter to the emergency pack with each on-call schedule's shifts for the next packRotaDays days, its escalation order
// and phone numbers, and the periods with nobody on call. It adds nothing if there is no schedule.
func (p *packBuilder) addOnCall() {
	until := p.AsOf.AddDate(0, 0, packRotaDays)
	onCall, translate := peopleservice.OnCallBetween(p.ReadContext, p.AsOf, until), p.localizer.Text
	if len(onCall.Rotas) == 0 {
		return
	}
	start, end := i18n.T("continuity.start", "Start"), i18n.T("continuity.end", "End")
	p.chapters = append(p.chapters, chapter{title: translate(i18n.T("pack.onCall", "On-call schedule")), write: func(d site.Document) {
		d.Text(translate(i18n.T(
			"pack.rotaValidUntil", "Valid until {{.time}}. Shifts that were swapped after printing are not shown.",
			"time", p.localizer.DateTimeWithZone(until),
		)))
		for _, rota := range onCall.Rotas {
			d.Heading(rota.Rota.Title)
			shifts := p.localizer.NewTable(start, end, i18n.T("continuity.name", "Name"), i18n.T("pack.phone", "Phone"))
			for _, shift := range rota.Shifts {
				shifts.Rows = append(shifts.Rows, []string{
					p.localizer.DateTime(shift.Start), p.localizer.DateTime(shift.End), shift.Person.TitleOrEmpty(),
					p.phoneOf(shift.Person),
				})
			}
			d.Table(shifts)
			chain := []string{translate(i18n.T("pack.escalationOrder", "Escalation order at the time of printing:"))}
			for i, person := range rota.Chain {
				chain = append(chain, strconv.Itoa(i+1)+". "+person.Title+" · "+p.phoneOf(&person))
			}
			if len(rota.Chain) > 0 {
				d.Text(strings.Join(chain, "\n"))
			}
		}
		gaps := p.localizer.NewTable(start, end)
		for _, gap := range onCall.Gaps {
			gaps.Rows = append(gaps.Rows, []string{p.localizer.DateTime(gap.Start), p.localizer.DateTime(gap.End)})
		}
		if len(gaps.Rows) > 0 {
			d.Heading(translate(i18n.T("pack.rotaGaps", "Periods with nobody on call")))
			d.Table(gaps)
		}
	}})
}

// addSuppliers adds a chapter to the emergency pack with the contact details of each supplier, sorted by name, and below it those of its
// active contacts.
func (p *packBuilder) addSuppliers() {
	table := p.localizer.NewTable(
		i18n.T("pack.supplier", "Supplier or contact"), i18n.T("pack.phone", "Phone"), i18n.T("pack.emailAndWebsite", "Email, website"),
		i18n.T("pack.customerNumber", "Customer no."),
	)
	for _, state := range sortedByTitle(p.Services, p.Cache.Find(supplier.Supplier, nil)) {
		table.Rows = append(table.Rows, []string{
			state.Text(trait.FieldTitle), unbreakable(state.Text(supplier.FieldPhone)),
			site.JoinNonEmpty("\n", state.Text(supplier.FieldEmail), state.Text(supplier.FieldWebsite)),
			state.Text(supplier.FieldCustomerNumber),
		})
		for _, person := range sortedByTitle(p.Services, p.Cache.OfKind(identity.Person, state.Refs(supplier.FieldContacts))) {
			if identity.IsActive(person) {
				phones := site.JoinNonEmpty("\n", identity.PhoneNumbers(person)...)
				table.Rows = append(table.Rows, []string{
					"↳ " + person.Text(identity.FieldTitle), unbreakable(phones), person.Text(identity.FieldEmail), "",
				})
			}
		}
	}
	p.addTable(i18n.T("pack.suppliers", "Suppliers"), table)
}

// addDevices adds a chapter to the emergency pack that lists, with their latest known addresses, the sync nodes and then the desktops that
// hold the selected site's data, which a recovery can start from. Revoked devices are left out.
func (p *packBuilder) addDevices(ctx context.Context) {
	addresses := p.currentAddresses(ctx)
	var nodes, desktops [][]string
	for _, state := range sortedByTitle(p.Services, p.Cache.Find(identity.Device, nil)) {
		role := state.Text(identity.FieldRole)
		row := []string{
			state.Text(identity.FieldTitle), p.localizer.Term(p.Label(identity.Device, identity.FieldRole, role)),
			cmp.Or(addresses[record.DeviceID(state.ID).String()], state.Text(identity.FieldAddress), "–"),
			p.Ref(state.Ref(identity.FieldPerson)).TitleOrEmpty(),
		}
		if role == identity.RoleDesktop { // the label's translation is that of the asset class, which excludes laptops
			row[1] = p.localizer.Text(i18n.T("pack.desktop", "Desktop"))
		}
		if state.Shown(identity.FieldMayAdmit).AsFlag() {
			row[1] += "\n" + p.localizer.Text(i18n.T("pack.mayAdmit", "May admit spare laptops"))
		}
		switch {
		case state.Text(identity.FieldRevoked) != "":
		case role == identity.RoleNode:
			nodes = append(nodes, row)
		case p.order.Site == "" || slices.Contains(identity.SitesOf(state), p.order.Site):
			desktops = append(desktops, row)
		}
	}
	table := p.localizer.NewTable(
		i18n.T("continuity.name", "Name"), i18n.T("pack.deviceType", "Device type"), i18n.T("continuity.address", "Address"),
		i18n.T("pack.person", "Person"),
	)
	table.Rows = append(nodes, desktops...)
	p.addTable(i18n.T("pack.devices", "Holdfast devices"), table)
}

// currentAddresses returns the latest known address of each device, by device ID: this device's own, a Raft member's, or else the one
// that a peer last stated. A device may have none.
func (p *packBuilder) currentAddresses(ctx context.Context) map[string]string {
	status, addresses := p.Sync.Status(), map[string]string{}
	for _, peer := range status.Peers {
		addresses[peer.Device] = peer.Address
	}
	// The pack is needed even if Raft fails. On a desktop, the list of members only repeats the devices' records.
	if cluster, err := p.Sync.Members(ctx); err == nil && !cluster.ObservedOnly {
		for _, member := range cluster.Members {
			addresses[member.ID] = cmp.Or(member.Address, addresses[member.ID])
		}
	}
	addresses[status.Device.ID] = p.Sync.Address()
	return addresses
}

// sortedByTitle sorts records in place by their titles, ignoring case, and returns them.
func sortedByTitle(v *site.Services, states []*record.State) []*record.State {
	slices.SortStableFunc(states, func(a, b *record.State) int {
		return v.CompareNames(a.Text(trait.FieldTitle), b.Text(trait.FieldTitle))
	})
	return states
}
