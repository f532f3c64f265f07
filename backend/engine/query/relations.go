package query

import (
	"cmp"
	"slices"
	"sync"

	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// related keeps how assets, services and the like hang together, from both sides. It is safe for concurrent use.
type related struct {
	mu   sync.RWMutex
	said map[record.ID][]impact.Relation // by the record itself; every one that can be related has an entry
	told map[record.ID][]impact.Relation // of a record by others, as it reads from the record
}

func (r *related) put(kinds record.Catalogue, sources []Source) {
	for i := range sources {
		state := sources[i].State
		kind, known := kinds.Kind(state.Kind)
		switch {
		case !known || !kind.Has(trait.Related):
		case state.Archived:
			r.forget(state.ID)
		default:
			r.set(state.ID, relationsOf(kind, state))
		}
	}
}

// relationsOf gives what a record is to others by its links, and by those of its fields that say as much.
func relationsOf(kind *record.Kind, state *record.State) []impact.Relation {
	relations := []impact.Relation{}
	add := func(as string, to record.ID) {
		meaning, _ := link.Of(as)
		if relation := (impact.Relation{As: meaning.Key, To: to}); to != (record.ID{}) && !slices.Contains(relations, relation) {
			relations = append(relations, relation)
		}
	}
	for _, held := range record.LinksOf(state) {
		add(held.As, held.To)
	}
	for _, field := range kind.Fields {
		switch {
		case field.As == "":
		case field.Rule == record.RuleSet:
			for _, member := range state.Fields[field.Name].Elements {
				add(field.As, member.Value.AsRef())
			}
		default:
			add(field.As, state.Shown(field.Name).AsRef())
		}
	}
	return relations
}

func (r *related) set(id record.ID, relations []impact.Relation) {
	r.mu.Lock()
	defer r.mu.Unlock()
	before, known := r.said[id]
	if known && slices.Equal(before, relations) {
		return
	}
	if r.said == nil {
		r.said, r.told = map[record.ID][]impact.Relation{}, map[record.ID][]impact.Relation{}
	}
	r.unsay(id, before)
	r.said[id] = relations
	for _, relation := range relations {
		r.told[relation.To] = append(r.told[relation.To], inverse(relation, id))
	}
}

// inverse gives a relation of a record as it reads from the other one.
func inverse(relation impact.Relation, of record.ID) impact.Relation {
	meaning, _ := link.Of(relation.As)
	return impact.Relation{As: meaning.Inverse, To: of}
}

func (r *related) unsay(id record.ID, relations []impact.Relation) {
	for _, relation := range relations {
		left := r.told[relation.To]
		if at := slices.Index(left, inverse(relation, id)); at >= 0 {
			left[at] = left[len(left)-1]
			left = left[:len(left)-1]
		}
		if r.told[relation.To] = left; len(left) == 0 {
			delete(r.told, relation.To)
		}
	}
}

func (r *related) forget(id record.ID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.unsay(id, r.said[id])
	delete(r.said, id)
}

// Relations gives what a record is to others, by some meanings, whichever of them says it, in a steady order. One that was archived, or
// is not here, hangs together with nothing.
func (t *Tables) Relations(of record.ID, meanings []string) []impact.Relation {
	r := &t.related
	r.mu.RLock()
	defer r.mu.RUnlock()
	said := r.said[of]
	var found []impact.Relation
	for _, relation := range said {
		if _, here := r.said[relation.To]; here && slices.Contains(meanings, relation.As) {
			found = append(found, relation)
		}
	}
	once := len(found) // what both sides say is said once
	for _, relation := range r.told[of] {
		if slices.Contains(meanings, relation.As) && !slices.Contains(found[:once], relation) {
			found = append(found, relation)
		}
	}
	slices.SortFunc(found, func(a, b impact.Relation) int {
		return cmp.Or(cmp.Compare(a.As, b.As), slices.Compare(a.To[:], b.To[:]))
	})
	return found
}

func (r *related) save(w *blockWriter) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	w.number(len(r.said))
	for id, relations := range r.said {
		w.text(string(id[:]))
		w.number(len(relations))
		for _, relation := range relations {
			w.text(relation.As)
			w.text(string(relation.To[:]))
		}
	}
}

func (r *related) restore(from *blockReader) {
	id := func() record.ID {
		text := from.text()
		if len(text) != idBytes {
			if from.err == nil {
				from.err = errDamaged
			}
			return record.ID{}
		}
		return record.ID([]byte(text))
	}
	for n := from.number(); n > 0 && from.err == nil; n-- {
		of, relations := id(), []impact.Relation{}
		for m := from.number(); m > 0 && from.err == nil; m-- {
			meaning, _ := link.Of(from.text())
			relations = append(relations, impact.Relation{As: meaning.Key, To: id()})
		}
		r.set(of, relations)
	}
}

func (r *related) clear() {
	r.mu.Lock()
	defer r.mu.Unlock()
	clear(r.said)
	clear(r.told)
}
