package sla

import "slices"

// ChangeRule defines what happens to a running clock when the priority or service changes.
type ChangeRule string

// Change rules.
const (
	// Retroactive recomputes from the start, excluding pauses, as if the new target had always applied.
	Retroactive ChangeRule = "retroactive"
	// RetroactiveIgnoringPauses recomputes from the start and counts earlier pauses as elapsed time.
	RetroactiveIgnoringPauses ChangeRule = "retroactive, ignoring pauses"
	// Restart restarts the clock at the moment of the edit.
	Restart ChangeRule = "restart"
)

// ChangeRules returns the ways to treat a running clock when a ticket's targets change, as written in configuration files.
func ChangeRules() []string {
	return []string{string(Retroactive), string(RetroactiveIgnoringPauses), string(Restart)}
}

// TargetSet holds a policy's SLA targets for one priority.
type TargetSet struct {
	Priority      string
	Calendar      *Calendar // nil means always open
	FirstResponse Target
	NextUpdate    Target
	Resolution    Target
	Approval      Target
	Agreements    []PartyTarget
	Options       ClockOptions
	// IsForNewTickets says that a ticket which is older than this version of the policy keeps the targets that it had.
	IsForNewTickets bool
	// HasStandardHours says that Calendar is the organisation's usual one, which a site's own hours and holidays replace.
	HasStandardHours bool
}

// PartyTarget is how long a team or supplier may hold a ticket under its OLA or underpinning contract.
type PartyTarget struct {
	File     string // the configuration file that defines it
	Party    string
	Calendar *Calendar
	Target   Target
}

// ClockOptions define how a policy's clocks run.
type ClockOptions struct {
	// KeepInformed restarts the next update clock with each answer, not only when the customer writes.
	KeepInformed bool
	// RestartOnReopen gives a reopened ticket the full time again instead of what was left.
	RestartOnReopen bool
	// ApprovalState is the state in which the Approval clock runs.
	ApprovalState string
	Steps         []Reminder
}

// TargetFor returns the target for one metric, and its calendar. For Agreement, party names the team or supplier; the target is zero if
// there is no agreement with it.
func (s *TargetSet) TargetFor(m Metric, party string) (Target, *Calendar) {
	switch m {
	case FirstResponse:
		return s.FirstResponse, s.Calendar
	case NextUpdate:
		return s.NextUpdate, s.Calendar
	case Resolution:
		return s.Resolution, s.Calendar
	case Approval:
		return s.Approval, s.Calendar
	}
	for _, agreed := range s.Agreements {
		if agreed.Party == party {
			return agreed.Target, agreed.Calendar
		}
	}
	return Target{}, nil
}

// Policy is an SLA: the targets for tickets of one kind.
type Policy struct {
	File       string // the configuration file that defines it
	Key        string
	Label      string
	Sites      []string  // where it replaces the default; none means that it can apply everywhere
	Calendar   *Calendar // of the priorities that name none
	Kind       string    // the kind of ticket that it applies to
	Default    bool      // applies to tickets whose service names no policy
	OnChange   ChangeRule
	TargetSets []TargetSet
}

// Policies are the SLAs of a configuration, sorted by key.
type Policies []Policy

// HasReminders reports whether any policy has reminder steps.
func (ps Policies) HasReminders() bool {
	return slices.ContainsFunc(ps, func(p Policy) bool {
		return slices.ContainsFunc(p.TargetSets, func(targets TargetSet) bool { return len(targets.Options.Steps) > 0 })
	})
}

// AtSite returns the key to pass to Choose for a ticket at a site. A site's own policy replaces the default, even if the ticket's
// service names that one. isHere reports whether a policy that names sites names this one.
func (ps Policies) AtSite(kind, named string, isHere func(*Policy) bool) string {
	local := ""
	for i := range ps {
		switch p := &ps[i]; {
		case p.Kind != kind || p.Default:
		case p.Key == named && (len(p.Sites) == 0 || isHere(p)):
			return named
		case local == "" && len(p.Sites) > 0 && isHere(p):
			local = p.Key
		}
	}
	if local == "" && !slices.ContainsFunc(ps, func(p Policy) bool { return p.Key == named && len(p.Sites) > 0 }) {
		return named
	}
	return local
}

// Choose returns the SLA policy and targets for a ticket's kind and priority: the policy with the key named, if that is for this kind, or
// else the kind's default. It returns false if there is neither, or the policy has no targets for the priority.
func (ps Policies) Choose(kind, named, priority string) (*Policy, *TargetSet, bool) {
	at := slices.IndexFunc(ps, func(p Policy) bool { return p.Kind == kind && p.Key == named })
	if at < 0 {
		at = slices.IndexFunc(ps, func(p Policy) bool { return p.Kind == kind && p.Default })
	}
	if at < 0 {
		return nil, nil, false
	}
	sets := ps[at].TargetSets
	for i := range sets {
		if sets[i].Priority == priority {
			return &ps[at], &sets[i], true
		}
	}
	return nil, nil, false
}
