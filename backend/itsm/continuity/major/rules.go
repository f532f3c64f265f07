package major

import "slices"

// Rules say which open incidents are proposed as major ones, and how often people hear of one.
type Rules struct {
	Priorities    []string `yaml:"priorities"`
	Classes       []string `yaml:"continuity_classes"` // of the incident's service
	Parts         int      `yaml:"parts"`              // from how many on; 0: however many
	UpdateMinutes int      `yaml:"update_minutes"`
}

// UsualRules hold as far as the configuration says nothing.
func UsualRules() Rules { return Rules{Priorities: []string{"1"}, Parts: 5, UpdateMinutes: 30} }

// Reasons gives by which rules an incident is proposed: "priority", "service" and "parts".
func (r *Rules) Reasons(priority, class string, parts int) []string {
	reasons := []string{}
	if slices.Contains(r.Priorities, priority) {
		reasons = append(reasons, "priority")
	}
	if slices.Contains(r.Classes, class) {
		reasons = append(reasons, "service")
	}
	if r.Parts > 0 && parts >= r.Parts {
		reasons = append(reasons, "parts")
	}
	return reasons
}
