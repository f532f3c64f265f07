package record

// applyWrite applies one write of an outcome to s in place. A list gains the write's items; any other field is replaced. Changed only
// moves forward in time.
func (s *State) applyWrite(w *Write) {
	if w.Kind != "" {
		s.Kind, s.Space = w.Kind, w.Space
		if w.Created != nil {
			s.Created = *w.Created
		}
	}
	if w.Changed != nil && (s.Changed.Edit.IsZero() || compareOrigins(w.Changed, &s.Changed) > 0) {
		s.Changed = *w.Changed
	}
	if w.State != nil {
		f := *w.State
		if f.Rule == RuleList {
			f.Items = s.Fields[w.Field].Items
			for _, item := range w.State.Items {
				f.Items = insertItem(f.Items, item)
			}
		}
		s.Fields[w.Field] = f
	}
	if w.Archived != nil {
		s.Archived = *w.Archived
	}
}

// Records returns the ids of the records that the outcome writes, each once, in order of their first write.
func (o *Outcome) Records() []ID {
	var ids []ID
	known := map[ID]bool{}
	for i := range o.Writes {
		if id := o.Writes[i].Record; !known[id] {
			known[id] = true
			ids = append(ids, id)
		}
	}
	return ids
}

// Apply returns the new committed states of the records that the outcome writes or redacts. before returns a record's current committed
// state, or nil if it has none.
func (o *Outcome) Apply(before func(ID) (*State, error)) (map[ID]*State, error) {
	states := make(map[ID]*State, 2)
	for i := range o.Writes {
		w := &o.Writes[i]
		s, ok := states[w.Record]
		if !ok {
			committed, err := before(w.Record)
			if err != nil {
				return nil, err
			}
			s = committed.copy(w.Record)
			states[w.Record] = s
		}
		s.applyWrite(w)
	}
	if r := o.Redacts; r != nil {
		if states[r.Record] == nil {
			committed, err := before(r.Record)
			if err != nil {
				return nil, err
			}
			states[r.Record] = committed.copy(r.Record)
		}
		r.eraseItemIn(states[r.Record])
	}
	return states, nil
}
