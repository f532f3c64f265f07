package site

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
)

// Check is the result of one health check.
type Check struct {
	Name     string    `json:"name"`
	OK       bool      `json:"ok"`
	Sentence i18n.Text `json:"sentence"`
	Count    int       `json:"count,omitempty" doc:"the number in the message, such as days, nodes or edits"`
	About    string    `json:"about,omitempty" doc:"the subject, such as a node's name or a folder"`
}

// Delay is one type of work that waits for the end of an outage.
type Delay struct {
	Key   string    `json:"key" doc:"a stable name, such as mail"`
	Label i18n.Text `json:"label"`
	Count *int      `json:"count" doc:"how many items wait, as far as this device knows; null if it cannot know"`
}

// Rank returns the sort position of a type of delayed work: 0 if items are waiting, 1 if their number is unknown, and 2 if none are.
func (d Delay) Rank() int {
	switch {
	case d.Count == nil:
		return 1
	case *d.Count == 0:
		return 2
	}
	return 0
}

// Capability is something that this device can or cannot do without a leader.
type Capability struct {
	Key       string    `json:"key" doc:"a stable name, such as approvals"`
	Available bool      `json:"available"`
	Sentence  i18n.Text `json:"sentence"`
	Failure   i18n.Text `json:"failure,omitzero" doc:"why the latest attempt failed, if it did"`
}

// AreaChecks returns the failed health checks of all areas.
func (r *ReadContext) AreaChecks() (checks []Check) {
	for _, module := range r.Extensions.All {
		if module.Checks != nil {
			checks = append(checks, module.Checks(r)...)
		}
	}
	return checks
}

// AreaDelays returns the work of all areas that has waited for a leader since a time, and what they can do without one.
func (r *ReadContext) AreaDelays(ctx context.Context, since time.Time) (delays []Delay, capabilities []Capability, err error) {
	for _, module := range r.Extensions.All {
		if module.Capabilities != nil {
			capabilities = append(capabilities, module.Capabilities(r)...)
		}
		if module.Delays == nil {
			continue
		}
		ofModule, err := module.Delays(ctx, r, since)
		if err != nil {
			return nil, nil, err
		}
		delays = append(delays, ofModule...)
	}
	return delays, capabilities, nil
}
