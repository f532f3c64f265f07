package policy

import (
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// AreaOf returns the part of an action or a wildcard before its dot.
func AreaOf(action string) string {
	area, _, _ := strings.Cut(action, ".")
	return area
}

// Actions returns every action that the policy knows, once and in display order.
func (p *Policy) Actions() (actions []Action) {
	listed := map[string]bool{}
	for _, action := range p.actions {
		if !listed[action.Name] {
			actions, listed[action.Name] = append(actions, action), true
		}
	}
	return actions
}

// Inherited returns the action whose grants currently decide an action, and false if that is the action itself.
func (p *Policy) Inherited(action string) (Action, bool) {
	from := p.effectiveAction(action)
	if from == readRecords.Name {
		return readRecords, true
	}
	if at := slices.IndexFunc(p.actions, func(a Action) bool { return a.Name == from }); at >= 0 {
		return p.actions[at], from != action
	}
	return Action{Name: from, Label: from}, from != action
}

// Holders returns, by role key, the entry of each role that grants an action. The widest entry wins.
func (p *Policy) Holders(action string) map[string]string {
	requested, holders := p.effectiveAction(action), map[string]string{}
	for _, role := range p.roles {
		if requested == readRecords.Name {
			holders[role.Key] = requested
			continue
		}
		for _, entry := range role.May {
			if held := holders[role.Key]; covers(entry, requested) && (held == "" || covers(entry, held)) {
				holders[role.Key] = entry
			}
		}
	}
	return holders
}

// WithRight returns the policy in which a role has, or lacks, the actions that pattern covers: one action, "area.*" or "*". Actions that
// inherit from those follow them, and every other right of every role stays as it is: an area that stops inheriting is spelt out for all
// roles, and so is a wildcard that loses an action. Taking "*" away leaves the role every known right.
func (p *Policy) WithRight(key, pattern string, granted bool) (*Policy, error) {
	const op = "policy.WithRight"
	at := slices.IndexFunc(p.roles, func(r Role) bool { return r.Key == key })
	if at < 0 || !matchesKnownAction(pattern, actionNames(p.actions)) {
		return nil, unknownEntryError(op)
	}
	hasEverything := slices.Contains(p.roles[at].May, Everything)
	if hasEverything && granted || pattern == Everything && !hasEverything && !granted {
		return p, nil
	}
	if hasEverything && pattern != Everything {
		return nil, fault.New(
			fault.Invalid, op,
			i18n.T("policy.hasEverything", "This role has all permissions. Clear “All permissions” before you remove one of them."),
		)
	}
	edit := p.edit()
	if pattern != Everything {
		edit.spellOut(AreaOf(pattern))
	}
	if granted {
		edit.grant(at, pattern)
	} else {
		edit.revoke(at, pattern)
	}
	return edit.finish(pattern)
}

// WithInheritance returns the policy in which no role names an area, so that its actions follow their fallbacks again.
func (p *Policy) WithInheritance(area string) (*Policy, error) {
	if !p.CanInherit(area) {
		return nil, unknownEntryError("policy.WithInheritance")
	}
	edit := p.edit()
	for i := range edit.roles {
		edit.roles[i].May = slices.DeleteFunc(edit.roles[i].May, func(entry string) bool { return AreaOf(entry) == area })
	}
	return edit.policy()
}

// CanInherit reports whether an area exists and all of its actions have a fallback.
func (p *Policy) CanInherit(area string) bool {
	actions := p.actionsIn(area)
	return len(actions) > 0 && !slices.ContainsFunc(actions, func(a Action) bool { return a.Like == "" })
}

// WithRole returns the policy with a role's label and description replaced. A role with a new key is added without rights.
func (p *Policy) WithRole(key, label, description string) (*Policy, error) {
	edit := p.edit()
	if !p.Has(key) {
		edit.roles = append(edit.roles, Role{Key: key})
	}
	role := &edit.roles[slices.IndexFunc(edit.roles, func(r Role) bool { return r.Key == key })]
	role.Label, role.Description = label, description
	return edit.policy()
}

// WithoutRole returns the policy without a role. The rights of the others stay as they are.
func (p *Policy) WithoutRole(key string) (*Policy, error) {
	if !p.Has(key) {
		return nil, unknownEntryError("policy.WithoutRole")
	}
	edit := p.edit()
	edit.roles = slices.DeleteFunc(edit.roles, func(r Role) bool { return r.Key == key })
	return edit.finish("")
}

// unknownEntryError returns the error for a role, right or area that the policy does not have.
func unknownEntryError(op string) error {
	return fault.New(fault.NotFound, op, i18n.T("policy.unknownEntry", "This role or right no longer exists. Reload the page."))
}

// actionsIn returns the actions of an area.
func (p *Policy) actionsIn(area string) []Action {
	return slices.DeleteFunc(p.Actions(), func(a Action) bool { return AreaOf(a.Name) != area })
}

// inherits reports whether any action of an area currently follows its fallback.
func (p *Policy) inherits(area string) bool {
	return slices.ContainsFunc(p.actionsIn(area), func(a Action) bool { return p.effectiveAction(a.Name) != a.Name })
}

// roleEdit holds a copy of a policy's roles while they are changed.
type roleEdit struct {
	before   *Policy
	roles    []Role
	explicit []string // the areas that must not inherit afterwards
}

// edit starts an edit of the policy's roles.
func (p *Policy) edit() *roleEdit {
	e := &roleEdit{before: p, roles: p.Roles()}
	for i := range e.roles {
		e.roles[i].May = slices.Clone(e.roles[i].May)
		for _, entry := range e.roles[i].May {
			if p.CanInherit(AreaOf(entry)) {
				e.explicit = append(e.explicit, AreaOf(entry))
			}
		}
	}
	return e
}

// policy returns the edited roles as a policy, or the reason why they are not valid.
func (e *roleEdit) policy() (*Policy, error) {
	return New(e.roles, e.before.actions[len(Actions()):]...)
}

// spellOut gives each role by name the rights that it has inherited in an area.
func (e *roleEdit) spellOut(area string) {
	if !e.before.inherits(area) || slices.Contains(e.explicit, area) {
		return
	}
	e.explicit = append(e.explicit, area)
	actions := e.before.actionsIn(area)
	for i, role := range e.roles {
		var held []string
		for _, action := range actions {
			if e.before.Holders(action.Name)[role.Key] != "" {
				held = append(held, action.Name)
			}
		}
		if len(held) == len(actions) {
			held = []string{area + "." + Everything}
		}
		for _, entry := range held {
			e.grant(i, entry)
		}
	}
}

// grant adds an entry to a role unless a wider one covers it, and drops the entries of its area that it makes redundant.
func (e *roleEdit) grant(role int, pattern string) {
	may := e.roles[role].May
	if !slices.ContainsFunc(may, func(entry string) bool { return covers(entry, pattern) }) {
		redundant := func(entry string) bool { return pattern != Everything && covers(pattern, entry) }
		e.roles[role].May = append(slices.DeleteFunc(may, redundant), pattern)
	}
}

// revoke takes the actions that a pattern covers from a role, and keeps the others that a removed wildcard has covered.
func (e *roleEdit) revoke(role int, pattern string) {
	wildcard := AreaOf(pattern) + "." + Everything
	hadArea := pattern != wildcard && slices.Contains(e.roles[role].May, wildcard)
	e.roles[role].May = slices.DeleteFunc(e.roles[role].May, func(entry string) bool {
		return entry == pattern || pattern != Everything && (entry == wildcard || covers(pattern, entry))
	})
	for _, action := range e.before.Actions() {
		switch area := AreaOf(action.Name); {
		case pattern == Everything && e.before.effectiveAction(action.Name) == action.Name:
			e.grant(role, area+"."+Everything)
		case hadArea && area == AreaOf(pattern) && action.Name != pattern:
			e.grant(role, action.Name)
		}
	}
}

// finish returns the policy after an edit of the rights that match pattern. Where the edit would change who inherits other actions, it
// first lists their area's rights explicitly. If no role mentions an explicit area any more, it adds the area to a role that may do
// everything, so that its rights are not inherited again, and fails if there is no such role.
func (e *roleEdit) finish(pattern string) (*Policy, error) {
	after, err := e.policy()
	if err != nil {
		return nil, err
	}
	for _, action := range e.before.Actions() {
		was, is := e.before.Holders(action.Name), after.Holders(action.Name)
		differs := slices.ContainsFunc(e.roles, func(r Role) bool { return (was[r.Key] == "") != (is[r.Key] == "") })
		if differs && !covers(pattern, action.Name) && !covers(pattern, e.before.effectiveAction(action.Name)) {
			e.spellOut(AreaOf(action.Name))
		}
	}
	for _, area := range e.explicit {
		names := func(r Role) bool {
			return slices.ContainsFunc(r.May, func(entry string) bool { return AreaOf(entry) == area })
		}
		if slices.ContainsFunc(e.roles, names) {
			continue
		}
		at := slices.IndexFunc(e.roles, func(r Role) bool { return slices.Contains(r.May, Everything) })
		if at < 0 {
			return nil, fault.New(fault.Invalid, "policy.finish", i18n.T(
				"policy.lastOfArea",
				"No role would have a right for “{{.area}}”, so every role would inherit them again. Give another role one of these rights first.",
				"area", area,
			))
		}
		e.roles[at].May = append(e.roles[at].May, area+"."+Everything)
	}
	return e.policy()
}
