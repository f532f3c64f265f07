package readiness

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/build/docs"
)

// digests identify the version of each part of a plan. Zero means that the plan has no such part. All releases must compute them alike.
// They are too short to reveal a text or a phone number.
type digests struct {
	Plan     uint32 `json:"plan"`
	Runbooks uint32 `json:"runbooks,omitempty"`
	Files    uint32 `json:"files,omitempty"`
	Contacts uint32 `json:"contacts,omitempty"`
}

// content is what somebody needs to carry out a plan, as this device knows it.
type content struct {
	digests
	continuityservice.Responders
	plan            *record.State
	files           []record.Hash
	missingRunbooks []string // the paths that a step names, but the configuration lacks
	isTentative     bool
}

// usablePlans returns the content of every plan that can be activated.
func usablePlans(r *site.ReadContext) (all []*content) {
	for _, state := range r.Cache.Find(plan.KindPlan, nil) {
		if plan.IsUsable(state) {
			all = append(all, contentOf(r, state))
		}
	}
	return all
}

// contentOf collects a plan, including the plans that it includes.
func contentOf(r *site.ReadContext, state *record.State) *content {
	steps, _ := plan.ExpandSteps(r.Cache, state)
	c := &content{plan: state, Responders: continuityservice.RespondersOf(r.Cache, state, steps)}
	var records, files, paths, contacts []string
	for _, part := range partsOf(r, state, steps) {
		records = append(records, c.describe(part, slices.Collect(maps.Keys(part.Fields))...)...)
		for _, file := range entryfile.Of(part).Current() {
			if !slices.Contains(c.files, file.Blob) {
				c.files, files = append(c.files, file.Blob), append(files, fmt.Sprintf("%x", file.Blob[:]))
			}
		}
		if path := part.Text(plan.FieldRunbook); path != "" && !slices.Contains(paths, path) {
			paths = append(paths, path)
		}
	}
	for _, role := range c.Roles {
		contacts = append(contacts, c.describe(
			r.Cache.Get(role.ID), identity.FieldTitle, plan.FieldHolder, plan.FieldDeputy, plan.FieldCalledBy, plan.FieldHotline,
		)...)
	}
	for _, person := range c.Callable {
		contacts = append(contacts, c.describe(
			r.Cache.Get(person), identity.FieldTitle, identity.FieldEmail, identity.FieldPhone, identity.FieldMobilePhone,
			identity.FieldEmergencyPhone,
		)...)
	}
	c.digests = digests{digest(records), digest(c.readRunbooks(r, paths)), digest(files), digest(contacts)}
	return c
}

// partsOf returns the records of a plan, its steps, the steps that include other plans, and those plans.
func partsOf(r *site.ReadContext, state *record.State, steps []plan.Step) []*record.State {
	parts := []*record.State{state}
	for i := range steps {
		for key := range strings.SplitSeq(steps[i].Key, "/") {
			id, _ := uuid.Parse(key) // A malformed key yields the zero id, which names no record.
			if step := r.Cache.Get(id); step != nil {
				parts = append(parts, step, cmp.Or(r.Cache.Get(step.Ref(plan.FieldPlan)), state))
			}
		}
	}
	isSeen := map[record.ID]bool{}
	return slices.DeleteFunc(parts, func(part *record.State) bool {
		wasSeen := isSeen[part.ID]
		isSeen[part.ID] = true
		return wasSeen
	})
}

// describe returns a line for each value in some fields of a record. It leaves out the number, which only the leader adds, and lists such
// as comments.
func (c *content) describe(state *record.State, fields ...string) (lines []string) {
	c.isTentative = c.isTentative || state.Pending > 0
	for _, name := range fields {
		values := []record.Value{state.Shown(name)}
		for _, element := range state.Fields[name].Elements {
			values = append(values, element.Value)
		}
		for _, value := range values {
			if len(value) > 0 && name != record.FieldNumber {
				lines = append(lines, fmt.Sprintf("%s %s %x", state.ID, name, []byte(value)))
			}
		}
	}
	return lines
}

// readRunbooks returns the published runbooks at some paths, and notes the missing ones. A built-in runbook is part of the program.
func (c *content) readRunbooks(r *site.ReadContext, paths []string) (texts []string) {
	bodies := map[string]string{}
	for _, name := range docs.RunbookNames() {
		bodies["holdfast/"+name+".md"] = ""
	}
	for _, runbook := range r.Config.Published().Configuration().Runbooks {
		bodies[runbook.Path] = runbook.Title + "\n" + runbook.Body
	}
	for _, path := range paths {
		if body, exists := bodies[path]; exists {
			texts = append(texts, path+"\n"+body)
		} else {
			c.missingRunbooks = append(c.missingRunbooks, path)
		}
	}
	return texts
}

// digest returns a checksum of lines in any order, which is zero only if there are none.
func digest(lines []string) uint32 {
	if len(lines) == 0 {
		return 0
	}
	slices.Sort(lines)
	return max(1, crc32.ChecksumIEEE([]byte(strings.Join(lines, "\x00"))))
}
