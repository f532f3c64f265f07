package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
)

// procedureSeparator stands between a procedure's heading and the rest of a step's title. The title is the only place that holds the
// heading, so every list, printout and release shows it, and editing the title removes it.
const procedureSeparator = " › "

// StepTitle returns the title of the plan's step for a section.
func (s Section) StepTitle() string {
	if s.Procedure == "" {
		return s.Title
	}
	return s.Procedure + procedureSeparator + s.Title
}

// SeparateProceduresWarning returns a warning if the steps with these titles come from more than one procedure of a runbook.
func SeparateProceduresWarning(titles []string) (warning i18n.Text, found bool) {
	var names []i18n.Text
	seen := map[string]bool{}
	for _, title := range titles {
		if name, _, isNamed := strings.Cut(title, procedureSeparator); isNamed && !seen[name] {
			seen[name] = true
			names = append(names, i18n.T("continuity.quotedSection", "“{{.name}}”", "name", name))
		}
	}
	return i18n.T(
		"continuity.separateProcedures",
		"The runbook's sections {{.sections}} may be separate procedures, because the numbering restarts, but this plan runs them one after another. Remove the steps of the sections that do not belong together before you run the plan.",
		"sections", i18n.And(names...),
	), len(names) > 1
}

// nameProcedures gives every step the name of its section if the numbering restarts under another heading.
func nameProcedures(steps []Section, boundaries []boundary, isStep func(boundary) bool, title string) {
	var above []boundary      // the headings around the current boundary, outermost first
	var outlines [][]boundary // those around each step
	restarts, number := false, 0
	for _, m := range boundaries[1:] {
		above = slices.DeleteFunc(slices.Clone(above), func(heading boundary) bool { return heading.level >= m.level })
		if !isStep(m) {
			above = append(above, m)
			continue
		}
		restarts = restarts || m.number == 1 && number > 0 && !slices.Equal(above, outlines[len(outlines)-1])
		outlines, number = append(outlines, above), m.number
	}
	if !restarts {
		return
	}
	shared := 0 // how many headings lie around all steps, and so tell none apart
	for !slices.ContainsFunc(outlines, func(o []boundary) bool { return len(o) <= shared || o[shared] != outlines[0][shared] }) {
		shared++
	}
	uses := map[string]int{}
	for i, outline := range outlines {
		if i > 0 && slices.Equal(outline, outlines[i-1]) {
			steps[i].Procedure = steps[i-1].Procedure
			continue
		}
		var headings []string
		for _, heading := range outline[min(shared, max(len(outline)-1, 0)):] {
			headings = append(headings, strings.TrimRight(heading.title, ": "))
		}
		name := cmp.Or(strings.ReplaceAll(strings.Join(headings, ", "), procedureSeparator, ", "), title)
		if uses[name]++; uses[name] > 1 {
			name = fmt.Sprintf("%s (%d)", name, uses[name])
		}
		steps[i].Procedure = name
	}
}
