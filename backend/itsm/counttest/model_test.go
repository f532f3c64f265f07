package counttest

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
)

// item is what the model knows of a record. It is read from stored values alone, without lists, facts or SLA clocks.
type item struct {
	id, kind, title, status, phase               string
	responsible, caller, mergedInto, closureCode string
	asset                                        string // of an inspection
	teamMember                                   string // the only member of its team
	isElsewhere                                  bool   // it is at another site than Ana and Tom
	isArchived, isRestricted, isLate, isFormer   bool
}

func (i item) isTicket() bool { return i.kind == "incident" || i.kind == "request" }
func (i item) isOpen() bool   { return i.phase == "open" || i.phase == "paused" || i.phase == "" }

type items []item

func (all items) where(matches func(item) bool) items {
	return slices.DeleteFunc(slices.Clone(all), func(i item) bool { return !matches(i) })
}

func (all items) of(kinds ...string) items {
	return all.where(func(i item) bool { return slices.Contains(kinds, i.kind) })
}

func (all items) byStatus() map[string]int {
	counts := map[string]int{}
	for _, i := range all {
		counts[i.status]++
	}
	return counts
}

// once leaves out what a move or a conversion leaves behind. Lists keep that row, so that the old number can be found.
func (all items) once() items {
	return all.where(func(i item) bool { return i.phase != "moved" && !i.isFormer })
}

// inViews returns the records of each built-in view of a person's lists.
func (all items) inViews(person string) map[string]items {
	open := all.where(item.isOpen)
	return map[string]items{
		"all": all, "open": open,
		"mine":       open.where(func(i item) bool { return i.responsible == person }),
		"team":       open.where(func(i item) bool { return i.teamMember == person }),
		"unassigned": open.where(func(i item) bool { return i.responsible == "" }),
		"overdue":    open.where(func(i item) bool { return i.isLate }),
	}
}

// current follows a ticket's merges and moves to the one that is worked on.
func (all items) current(i item) item {
	for _, target := range all {
		if target.id == i.mergedInto || i.phase == "moved" && target.title == i.title && target.phase != "moved" && !target.isFormer {
			return all.current(target)
		}
	}
	return i
}

func statusField(kind *record.Kind) string {
	if at := slices.IndexFunc(kind.Fields, func(f record.Definition) bool { return f.Rule == record.RuleState }); at >= 0 {
		return kind.Fields[at].Name
	}
	return ""
}

func responsibleField(kind *record.Kind) string {
	for _, name := range []string{"assignee", "owner"} {
		if _, exists := kind.Field(name); exists {
			return name
		}
	}
	return ""
}

// items returns all records, in an order that depends only on the seed.
func (o *office) items() (all items) {
	must(o.t, o.Store().EachView(o.t.Context(), func(state *record.State) error {
		if o.kind(state.Kind) != nil {
			all = append(all, o.itemOf(state))
		}
		return nil
	}))
	slices.SortFunc(all, func(a, b item) int { return cmp.Compare(a.title+a.kind+a.phase, b.title+b.kind+b.phase) })
	return all
}

func (o *office) itemOf(state *record.State) item {
	kind := o.kind(state.Kind)
	ref := func(field string) string {
		if id := state.Ref(field); id != (record.ID{}) {
			return id.String()
		}
		return ""
	}
	i := item{
		id: state.ID.String(), kind: state.Kind, title: state.Text(kind.Title), status: state.Text(statusField(kind)),
		responsible: ref(responsibleField(kind)), caller: ref("caller"), mergedInto: ref("merged_into"),
		closureCode: state.Text("close_code"), isArchived: state.Archived, isRestricted: ref("restricted_to") != "",
		isFormer: state.Shown("converted").AsFlag(), asset: ref("inspected_asset"), isElsewhere: state.Space.Site() != "LYO",
	}
	if ref("team") == o.team {
		i.teamMember = o.ana
	}
	if machine, exists := o.Desk().Workflow(i.kind); exists {
		i.phase = string(machine.Phase(i.status))
	}
	switch {
	case state.Text("moved_as") != "":
		i.status, i.phase = "moved", "moved"
	case i.isFormer:
		i.status, i.phase = "converted", "merged"
	case i.mergedInto != "":
		i.status, i.phase = "merged", "merged"
	}
	due := state.Time("due_on")
	if field, _ := kind.Field("due_on"); field.Day && !due.IsZero() {
		due = due.AddDate(0, 0, 1)
	}
	i.isLate = !due.IsZero() && due.Before(o.Clock.Now()) || i.phase == "open" && o.hasBreached(i)
	return i
}

func (o *office) hasBreached(i item) bool {
	return i.isTicket() && i.mergedInto == "" && o.timeOpen[i.title] > resolutionTarget
}
