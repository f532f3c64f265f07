package service

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
	"holdfast/backend/site/emergencypack"
	"holdfast/backend/site/print"
)

// packBuilder assembles the chapters of an emergency pack.
type packBuilder struct {
	*site.ReadContext
	order     emergencypack.Order
	localizer site.Localizer
	runbooks  []site.Runbook
	chapters  []chapter
}

type chapter struct {
	label, title string
	write        func(site.Document)
}

// rebuildRunbook is part of every pack, because Holdfast is unavailable when it is needed.
const rebuildRunbook = builtInRunbookPrefix + "rebuild-from-a-laptop.md"

// render writes the emergency pack, the offline copy of the continuity plans, to each document: a table of contents, the call tree, the
// on-call rota, the suppliers, the recovery plans, the runbooks, the assets, the Holdfast devices and a door notice.
func (p *packBuilder) render(ctx context.Context, documents ...site.Document) error {
	all, err := runbooksIn(ctx, p.ReadContext, p.localizer.Locale)
	if err != nil {
		return err
	}
	p.runbooks = all.Runbooks
	p.addContacts()
	p.addOnCall()
	p.addSuppliers()
	p.addRunbooks(p.addPlans())
	p.addAssets()
	p.addDevices(ctx)
	p.addDoorNotice()
	titles := make([]string, len(p.chapters))
	for i, part := range p.chapters {
		titles[i] = site.JoinNonEmpty(": ", part.label, part.title)
	}
	role, _ := site.ParseID(p.order.Role) // the zero id selects all roles
	for _, d := range documents {
		d.Title(
			p.localizer.Labelled(i18n.T("continuity.asOf", "As of"), p.localizer.DateTimeWithZone(p.AsOf)),
			site.JoinNonEmpty(
				" · ", p.localizer.Text(i18n.T("continuity.emergencyPack", "Emergency pack")), p.SiteName(p.order.Site),
				p.Ref(role).TitleOrEmpty(),
			),
		)
		d.Text(p.localizer.Text(i18n.T(
			"continuity.packInstructions", "Call the people in the call tree, choose the plan, and note the time of each step.",
		)))
		d.Heading(p.localizer.Text(i18n.T("continuity.contents", "Contents")))
		d.Contents(titles)
		for _, part := range p.chapters {
			d.Chapter(part.label, part.title)
			part.write(d)
		}
	}
	return p.Cache.Err()
}

// addTable adds a chapter that consists of a table, unless the table is empty.
func (p *packBuilder) addTable(title i18n.Text, table pdf.Table) {
	if len(table.Rows) > 0 {
		p.chapters = append(p.chapters, chapter{title: p.localizer.Text(title), write: func(d site.Document) { d.Table(table) }})
	}
}

// printable returns the name and phone number joined by separator, with non-breaking spaces in the number, or "" for a nil contact.
func (contact *EmergencyContact) printable(separator string) string {
	if contact == nil {
		return ""
	}
	return site.JoinNonEmpty(separator, contact.Person.Title, unbreakable(contact.Phone))
}

// printable returns the role's name followed by its holder, phone number and hotline in brackets.
func (c *RoleContact) printable() string {
	return c.Role.Title + " (" + cmp.Or(site.JoinNonEmpty(", ", c.Holder.printable(" "), c.Hotline), "–") + ")"
}

// addContacts adds the call tree as a chapter, marking phone numbers that are missing or were not confirmed recently.
func (p *packBuilder) addContacts() {
	cell := func(contact *EmergencyContact) string {
		if contact != nil && contact.Phone == "" {
			return contact.Person.Title + "\n" + p.localizer.Text(i18n.T("pack.noPhone", "No phone number"))
		}
		if contact != nil && contact.Stale {
			return contact.printable("\n") + "\n" + p.localizer.Text(i18n.T("continuity.notConfirmed", "(not confirmed)"))
		}
		return contact.printable("\n")
	}
	table := p.localizer.NewTable(
		i18n.T("continuity.role", "Role"), i18n.T("continuity.responsible", "Responsible"), i18n.T("continuity.deputy", "Deputy"),
		i18n.T("continuity.calledBy", "Called by"),
	)
	for _, entry := range callTreeContacts(p.ReadContext) {
		table.Rows = append(table.Rows, []string{
			entry.Role.Title, site.JoinNonEmpty("\n", cell(entry.Holder), entry.Hotline), cell(entry.Deputy), entry.CalledBy.TitleOrEmpty(),
		})
	}
	p.addTable(i18n.T("continuity.callTree", "Call tree"), table)
}

// isForSelectedRole reports whether a step belongs to the role for which the pack is made.
func (p *packBuilder) isForSelectedRole(step RecoveryStep) bool {
	return step.Role != nil && step.Role.Role.ID == p.order.Role
}

// addPlans adds a chapter for each plan with steps for the selected site and role, and returns the paths of the runbooks that their steps
// refer to. Drafts are included and marked, since in an emergency a draft is better than nothing.
func (p *packBuilder) addPlans() (runbooks []string) {
	for _, state := range plansInUse(p.ReadContext) {
		schedule, _ := plannedSchedule(p.ReadContext, state)
		elsewhere := p.order.Site != "" && !p.Cache.AppliesToSite(state, plan.FieldSite, p.order.Site)
		if len(schedule.Steps) == 0 || elsewhere || p.order.Role != "" && !slices.ContainsFunc(schedule.Steps, p.isForSelectedRole) {
			continue
		}
		for _, step := range schedule.Steps {
			runbooks = append(runbooks, step.Runbook)
		}
		what := p.NumberOf(state)
		if state.Shown(trait.FieldStatus).AsText() == plan.Draft {
			what += " " + p.localizer.Text(i18n.T("continuity.draft", "(draft)"))
		}
		p.chapters = append(p.chapters, chapter{label: what, title: state.Shown(trait.FieldTitle).AsText(), write: func(d site.Document) {
			p.writeText(d, state, state.Shown(trait.FieldDescription).AsText())
			p.writeSchedule(d, schedule)
		}})
	}
	return runbooks
}

// PrintPlan writes the steps of a plan in the layout of the emergency pack.
func PrintPlan(ctx context.Context, r *site.ReadContext, d site.Document, state *record.State, localizer site.Localizer) error {
	all, err := runbooksIn(ctx, r, localizer.Locale)
	schedule, _ := plannedSchedule(r, state)
	(&packBuilder{ReadContext: r, localizer: localizer, runbooks: all.Runbooks}).writeSchedule(d, schedule)
	return cmp.Or(err, r.Cache.Err())
}

// writeSchedule writes a plan's expected recovery time and RTO, followed by its steps.
func (p *packBuilder) writeSchedule(d site.Document, schedule RecoverySchedule) {
	d.Text(
		p.localizer.Labelled(i18n.T("continuity.recoveryTime", "Recovery time"), p.localizer.Minutes(schedule.Recovery)) + " · " +
			p.localizer.Labelled(i18n.T("continuity.rto", "RTO"), p.localizer.Duration(int64(schedule.RTO))),
	)
	for _, step := range schedule.Steps {
		p.writeStep(d, step)
	}
}

// writeStep writes a step as a checklist item: its duration, prerequisites, contacts, decision options, blanks to fill in by hand, and
// instructions.
func (p *packBuilder) writeStep(d site.Document, step RecoveryStep) {
	translate, fact := p.localizer.Text, p.localizer.Labelled
	var after, marks, lines []string
	for _, number := range step.After {
		after = append(after, strconv.Itoa(number))
	}
	if p.isForSelectedRole(step) {
		marks = append(marks, translate(i18n.T("continuity.yourStep", "YOUR STEP")))
	}
	marks = append(
		marks, p.localizer.Minutes(step.Minutes), fact(i18n.T("continuity.afterStep", "After step"), strings.Join(after, ", ")),
		fact(i18n.T("continuity.onlyIf", "Only if"), strings.Join(step.OnlyIf, ", ")),
	)
	if step.Slack == 0 {
		marks = append(marks, translate(i18n.T("continuity.criticalPath", "Critical path")))
	}
	lines = append(lines, site.JoinNonEmpty(" · ", marks...))
	if step.Role != nil {
		lines = append(
			lines, fact(i18n.T("continuity.responsible", "Responsible"), step.Role.printable()),
			fact(i18n.T("continuity.deputy", "Deputy"), step.Role.Deputy.printable(" ")),
		)
	}
	for _, contact := range step.Contacts {
		lines = append(lines, fact(i18n.T("continuity.contact", "Contact"), contact.printable()))
	}
	if at := slices.IndexFunc(p.runbooks, func(book site.Runbook) bool { return book.Path == step.Runbook }); at >= 0 {
		lines = append(lines, fact(i18n.T("continuity.runbook", "Runbook"), p.runbooks[at].Title))
	}
	if len(step.Answers) > 0 {
		lines = append(lines, fact(i18n.T("continuity.decision", "Decision"), "☐ "+strings.Join(step.Answers, "   ☐ ")))
	}
	d.Heading("☐ " + step.numberedTitle())
	d.Text(site.JoinNonEmpty(
		"\n", append(lines, translate(i18n.T("continuity.stepBlanks", "Started ________   Done ________   By ________________")))...,
	))
	p.writeMarkdown(d, step.Text, true)
}

// writeText writes a text of a record. A PDF shows the record's pictures in their places.
func (p *packBuilder) writeText(d site.Document, state *record.State, text string) {
	p.writeMarkdown(d, text, true, state)
}

func (p *packBuilder) writeMarkdown(d site.Document, text string, breaks bool, owners ...*record.State) {
	if sheets, isPDF := d.(*pdf.Document); isPDF {
		print.For(p.Services).Attachments(sheets, owners, p.localizer, false).PrintProcedure(text, breaks)
	} else {
		d.Markdown(text, breaks)
	}
}

// addRunbooks adds a chapter to the emergency pack for each runbook whose path is in named, and for the built-in one on rebuilding
// Holdfast from a laptop. A pack that is not limited to one emergency role also gets every runbook of the organisation.
func (p *packBuilder) addRunbooks(named []string) {
	for _, runbook := range p.runbooks {
		general := p.order.Role == "" && !strings.HasPrefix(runbook.Path, builtInRunbookPrefix)
		if !general && runbook.Path != rebuildRunbook && !slices.Contains(named, runbook.Path) {
			continue
		}
		p.chapters = append(p.chapters, chapter{
			label: p.localizer.Text(i18n.T("continuity.runbook", "Runbook")), title: runbook.Title,
			write: func(d site.Document) { p.writeMarkdown(d, runbook.TextBelowTitle(), false) },
		})
	}
}

// Asset classes, grouped by their part in a recovery.
var (
	networkClasses   = []string{"network_device", "access_point", "internet_line", "domain"}
	workplaceClasses = []string{"computer", "laptop", "desktop", "screen", "phone", "tablet", "printer", "software", "other", query.None}
)

// addAssets adds two chapters to the emergency pack: one for the network equipment, and one for all other assets except those in
// workplaceClasses. It lists only assets that are in use, in stock or in repair and, if a site is selected, belong to that site.
func (p *packBuilder) addAssets() {
	wanted := map[string][]string{
		asset.FieldClass: slices.DeleteFunc(p.Tables.For(asset.Asset).Keys(asset.FieldClass), func(class string) bool {
			return slices.Contains(workplaceClasses, class)
		}),
		asset.FieldStatus: {asset.InUse, asset.InStock, asset.InRepair},
	}
	if len(wanted[asset.FieldClass]) == 0 {
		return
	}
	if p.order.Site != "" {
		wanted[query.FacetSite] = []string{p.order.Site}
	}
	network, systems := p.localizer.NewTable(
		i18n.T("continuity.name", "Name"), i18n.T("continuity.address", "Address"), i18n.T("continuity.location", "Location"),
		i18n.T("continuity.model", "Model"),
	),
		p.localizer.NewTable(
			i18n.T("continuity.name", "Name"), i18n.T("continuity.address", "Address"), i18n.T("continuity.location", "Location"),
			i18n.T("continuity.model", "Model"),
		)
	for _, state := range p.Cache.Find(asset.Asset, wanted) {
		text := func(field string) string { return state.Shown(field).AsText() }
		class, table := text(asset.FieldClass), &systems
		if slices.Contains(networkClasses, class) {
			table = &network
		}
		maker := text(asset.FieldManufacturer)
		var hosts []record.ID
		for _, relation := range p.Tables.Relations(state.ID, []string{link.RunsOn, link.PartOf}) {
			hosts = append(hosts, relation.To)
		}
		table.Rows = append(table.Rows, []string{
			text(asset.FieldName) + "\n" + p.Label(asset.Asset, asset.FieldClass, class),
			site.JoinNonEmpty("\n", text(record.CustomFieldPrefix+"ip_address"), text(record.CustomFieldPrefix+"mac_address")),
			site.JoinNonEmpty("\n", text(asset.FieldLocation), site.JoinTitles(p.Refs(hosts))),
			site.JoinNonEmpty(
				"\n", site.JoinNonEmpty(" ", maker, strings.TrimPrefix(text(asset.FieldModel), maker+" ")), text(asset.FieldSerial),
			),
		})
	}
	slices.SortFunc(network.Rows, slices.Compare)
	slices.SortFunc(systems.Rows, slices.Compare)
	p.addTable(i18n.T("continuity.network", "Network"), network)
	p.addTable(i18n.T("continuity.systems", "Systems"), systems)
}
