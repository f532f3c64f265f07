package sim

import "math/rand/v2"

// rareEvent is a far-reaching or expensive fault. It occurs in only some of the seeds, once, at a step of its own.
type rareEvent struct {
	name    string
	percent int // of the seeds
	run     func(*world) error
}

// rareEvents are drawn in this order from a separate generator, so a seed without any runs as if none existed.
var rareEvents = []rareEvent{
	{"revoked", 25, (*world).revokeDesktop},
	{"re-form", 25, (*world).recoverOnRandomDevice},
	{"upgrade", 25, (*world).upgradeNext},
	{"rivals", 30, func(w *world) error { return w.leadOnAllNodes() }},
	{contentionEvent, 40, (*world).enableContention},
	{"scratch", 25, func(w *world) error { return w.damageJournal() }},
	{"gouge", 40, func(w *world) error { return w.damageCommitLog() }},
	{"rewind", 40, func(w *world) error { return w.scheduleRollback() }},
	{"wipe", 20, (*world).requestWipe},
	{"re-form astray", 20, (*world).recoverOnIsolatedLeader},
	{movesEvent, 25, (*world).enableTicketMoves},
	{"offline admission", 20, func(w *world) error { return w.admitSpare() }},
}

// scheduleRareEvents decides from the seed which of the first count entries of rareEvents occur in a run of the given number of steps.
// It schedules them in the middle three fifths of the run, except that contention and ticket moves are switched on at the start.
func (w *world) scheduleRareEvents(steps, count int) {
	draw := rand.New(rand.NewPCG(w.seed, 11))
	for _, r := range rareEvents[:count] {
		occurs, at := draw.IntN(100) < r.percent, steps/5+draw.IntN(max(steps*3/5, 1))
		if occurs {
			if r.name == contentionEvent || r.name == movesEvent {
				at = 0
			}
			w.due[at] = append(w.due[at], r)
		}
	}
}

// contentionEvent names a rare event that lasts for the whole run.
const contentionEvent = "contention"

// enableContention makes users edit the same few fields and attempt forbidden transitions.
func (w *world) enableContention() error {
	w.contended = true
	return nil
}

// runDueEvents makes step the current one, and runs and tallies the rare events that are scheduled for it.
func (w *world) runDueEvents(step int) error {
	w.currentStep = step
	for _, r := range w.due[step] {
		w.tally[r.name]++
		if err := r.run(w); err != nil {
			return err
		}
	}
	return nil
}

// scheduleAfter schedules an event some steps from now. It is dropped if the run ends first.
func (w *world) scheduleAfter(steps int, r rareEvent) {
	w.due[w.currentStep+steps] = append(w.due[w.currentStep+steps], r)
}
