package major

import "slices"

// Rules define which open incidents are proposed as major incidents, and how often updates are due.
type Rules struct {
	Priorities    []string `yaml:"priorities"`
	Classes       []string `yaml:"continuity_classes"` // continuity classes of the incident's service
	Parts         int      `yaml:"parts"`              // the number of child incidents that triggers a proposal; 0 disables this rule
	UpdateMinutes int      `yaml:"update_minutes"`
}

// DefaultRules returns the rules that apply unless the configuration overrides them.
func DefaultRules() Rules { return Rules{Priorities: []string{"1"}, Parts: 5, UpdateMinutes: 30} }

// Reasons returns the rules by which an incident qualifies as a major incident: "priority" for its priority, "service" for the
// continuity class of its service, and "parts" for its number of child incidents.
func (r *Rules) Reasons(priority, class string, childCount int) []string {
	reasons := []string{}
	if slices.Contains(r.Priorities, priority) {
		reasons = append(reasons, "priority")
	}
	if slices.Contains(r.Classes, class) {
		reasons = append(reasons, "service")
	}
	if r.Parts > 0 && childCount >= r.Parts {
		reasons = append(reasons, "parts")
	}
	return reasons
}
