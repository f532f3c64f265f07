package store

import (
	"slices"
	"sync"

	"holdfast/backend/engine/record"
)

// ChangeSet describes what changed since the subscription's previous ChangeSet. It is published after the transaction has committed.
type ChangeSet struct {
	Revision   uint64         // of the store, counted since Open; grows with every change
	Records    []record.ID    // touched records, each once
	Everything bool           // more changed than Records can say (restore, first sync): read all again
	Moved      []record.Space // spaces whose frontier moved
	Pending    int            // tentative edits held, all spaces
}

// changeSetRecordsMax is the number of records above which a change set reports Everything instead.
const changeSetRecordsMax = 200_000

// Subscription delivers change sets. C is closed by Close or when the store closes.
type Subscription struct {
	list *subscriberList
	out  chan ChangeSet
	wake chan struct{}
	end  chan struct{}
	once sync.Once

	mu      sync.Mutex
	backlog changeAccumulator
	sending bool // run has taken a change set and not sent it yet
}

// changeAccumulator merges the change sets that the subscriber has not received yet.
type changeAccumulator struct {
	nonEmpty bool
	set      ChangeSet
	records  map[record.ID]struct{}
	moved    map[record.Space]struct{}
}

// add merges a change set into the backlog. Beyond changeSetRecordsMax records, it reports Everything instead of listing them.
func (m *changeAccumulator) add(n ChangeSet) {
	if !m.nonEmpty {
		*m = changeAccumulator{nonEmpty: true, records: map[record.ID]struct{}{}, moved: map[record.Space]struct{}{}}
	}
	m.set.Revision, m.set.Pending = n.Revision, n.Pending
	m.set.Everything = m.set.Everything || n.Everything
	for _, space := range n.Moved {
		m.moved[space] = struct{}{}
	}
	if m.set.Everything {
		m.records = nil
		return
	}
	for _, id := range n.Records {
		m.records[id] = struct{}{}
	}
	if len(m.records) > changeSetRecordsMax {
		m.set.Everything, m.records = true, nil
	}
}

// take returns the merged change set and empties the backlog. It returns false if the backlog was empty.
func (m *changeAccumulator) take() (ChangeSet, bool) {
	if !m.nonEmpty {
		return ChangeSet{}, false
	}
	set := m.set
	for id := range m.records {
		set.Records = append(set.Records, id)
	}
	for space := range m.moved {
		set.Moved = append(set.Moved, space)
	}
	slices.Sort(set.Moved)
	*m = changeAccumulator{}
	return set, true
}

// C returns the channel of change sets.
func (s *Subscription) C() <-chan ChangeSet { return s.out }

// Close ends the subscription and waits for its goroutine.
func (s *Subscription) Close() {
	s.list.remove(s)
	s.once.Do(func() { close(s.end) })
	for range s.out { // until the goroutine closes it
	}
}

// publish delivers a change set without blocking, or merges it into the backlog if the channel is full.
func (s *Subscription) publish(n ChangeSet) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.backlog.add(n)
	if !s.sending && len(s.out) < cap(s.out) { // nobody else is sending, so this cannot block
		set, _ := s.backlog.take()
		s.out <- set
		return
	}
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// takeBacklog removes and returns the merged backlog, if any, for run to send.
func (s *Subscription) takeBacklog() (ChangeSet, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	set, found := s.backlog.take()
	s.sending = found
	return set, found
}

// run sends the backlog at the subscriber's pace.
func (s *Subscription) run() {
	defer close(s.out)
	for {
		select {
		case <-s.end:
			return
		case <-s.wake:
		}
		for set, found := s.takeBacklog(); found; set, found = s.takeBacklog() {
			select {
			case s.out <- set:
			case <-s.end:
				return
			}
		}
	}
}

// subscriberList holds the open subscriptions.
type subscriberList struct {
	mu      sync.Mutex
	closed  bool
	members map[*Subscription]struct{}
	running sync.WaitGroup
}

func newSubscriberList() *subscriberList {
	return &subscriberList{members: map[*Subscription]struct{}{}}
}

// Subscribe starts a subscription whose channel buffers up to buffer change sets. Further ones are merged until there is room, so a
// slow subscriber misses no record and never blocks a writer.
func (s *Store) Subscribe(buffer int) *Subscription {
	sub := &Subscription{
		list: s.subscribers, out: make(chan ChangeSet, max(buffer, 0)), wake: make(chan struct{}, 1), end: make(chan struct{}),
	}
	s.subscribers.mu.Lock()
	defer s.subscribers.mu.Unlock()
	if s.subscribers.closed {
		sub.once.Do(func() { close(sub.end) })
		close(sub.out)
		return sub
	}
	s.subscribers.members[sub] = struct{}{}
	s.subscribers.running.Go(sub.run)
	return sub
}

// Revision returns the store's current revision. A subscriber that has received this revision's change set, or has reread everything
// since, is up to date.
func (s *Store) Revision() uint64 {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.revision
}

// publish passes a change set to every subscription without blocking.
func (a *subscriberList) publish(n ChangeSet) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for sub := range a.members {
		sub.publish(n)
	}
}

func (a *subscriberList) remove(sub *Subscription) {
	a.mu.Lock()
	defer a.mu.Unlock()
	delete(a.members, sub)
}

// close ends all subscriptions, refuses new ones and waits for their goroutines.
func (a *subscriberList) close() {
	a.mu.Lock()
	a.closed = true
	for sub := range a.members {
		sub.once.Do(func() { close(sub.end) })
	}
	clear(a.members)
	a.mu.Unlock()
	a.running.Wait()
}
