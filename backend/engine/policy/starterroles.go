package policy

import "slices"

// WithStarterRoles returns the policy brought up to date with the starter's roles. It adds the roles that are missing, and spells out the
// areas that the starter names and that still inherit here. In those areas, a role whose built-in actions are still those of the original
// starter gets what the starter now gives it. Every other right of every role stays as it is.
func (p *Policy) WithStarterRoles(starter, original *Policy) (*Policy, error) {
	edit := p.edit()
	isTaken := func(entry string) bool { return p.inherits(AreaOf(entry)) && !starter.inherits(AreaOf(entry)) }
	for _, action := range p.Actions() {
		if isTaken(action.Name) {
			edit.spellOut(AreaOf(action.Name))
		}
	}
	for _, offered := range starter.roles {
		at := slices.IndexFunc(edit.roles, func(r Role) bool { return r.Key == offered.Key })
		if at < 0 {
			edit.roles = append(edit.roles, offered)
		} else if original.Has(offered.Key) && p.agreesOn(offered.Key, original) {
			edit.roles[at].May = slices.DeleteFunc(edit.roles[at].May, isTaken)
			for _, entry := range offered.May {
				if isTaken(entry) {
					edit.grant(at, entry)
				}
			}
		}
	}
	return edit.policy()
}

// agreesOn reports whether a role has the same entries for built-in actions in both policies.
func (p *Policy) agreesOn(role string, other *Policy) bool {
	return !slices.ContainsFunc(Actions(), func(a Action) bool { return p.Holders(a.Name)[role] != other.Holders(a.Name)[role] })
}
