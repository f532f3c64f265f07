package config

import (
	"path"
	"slices"
	"strings"

	"holdfast/backend/engine/workflow"
)

// InitialText gives the text that a new file begins with, so that nobody writes from nothing what the program does already: the built-in life cycle of a kind. Most
// files begin empty.
func (s *Schema) InitialText(file string) string {
	described, known := s.Describe(s.StoredPath(file))
	if !known || described.Pattern != filesLifecycle {
		return ""
	}
	kind := strings.TrimSuffix(path.Base(file), ".yaml")
	all := s.Workflows
	at := slices.IndexFunc(all, func(d workflow.Definition) bool { return d.Kind == kind })
	if at < 0 {
		return ""
	}
	value, _ := plain(written(all[at])).(map[string]any)
	return strings.Join(renderMap(value, described.Shape, ""), "\n") + "\n"
}

// written gives a life cycle as its file says it, without what is left out there.
func written(d workflow.Definition) map[string]any {
	states, transitions := []any{}, []any{}
	for _, s := range d.States {
		states = append(states, filled(map[string]any{
			"key": s.Key, "label": s.Label, "phase": s.Phase, "initial": s.Initial, "required": s.Required, "closes_after_days": s.ClosesAfterDays, "tasks_done": s.TasksDone,
		}))
	}
	for _, t := range d.Transitions {
		transitions = append(transitions, filled(map[string]any{
			"from": t.From, "to": t.To, "label": t.Label, "required": t.Required, "roles": t.Roles, "taken_on": t.TakenOn, "taken_after": t.TakenAfter, "when": t.When,
		}))
	}
	return map[string]any{"states": states, "transitions": transitions}
}

func filled(value map[string]any) map[string]any {
	for name, part := range value {
		list, isList := part.([]string)
		named, isNamed := part.(map[string][]string)
		if isList && len(list) == 0 || isNamed && len(named) == 0 || !isList && !isNamed && (part == "" || part == false || part == 0) {
			delete(value, name)
		}
	}
	return value
}
