package exchange

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
)

// programsAnEdit is how many programs come or go in one edit; a Linux computer has thousands.
const programsAnEdit = 2000

// installing has the first device of a source list what is installed on it.
type installing struct {
	Source
	programs []string
	views    Views
	history  func(record.ID) ([]record.Change, error)
	rest     []Item // further edits of the device
}

// WithPrograms has the first device of a source get the programs that it lacks, and lose those that an import brought and that are gone. What a person added
// or took out stays so, and is told. programs are sorted; without any nothing changes.
func WithPrograms(source Source, programs []string, views Views, history func(record.ID) ([]record.Change, error)) Source {
	return &installing{Source: source, programs: programs, views: views, history: history}
}

// Next gives the source's next item.
func (s *installing) Next() (Item, error) {
	if len(s.rest) > 0 {
		item := s.rest[0]
		s.rest = s.rest[1:]
		return item, nil
	}
	item, err := s.Source.Next()
	if err != nil || item.Along || len(s.programs) == 0 {
		return item, err
	}
	programs := s.programs
	s.programs = nil
	if item.Problem != "" {
		return item, nil
	}
	changes, err := s.changes(&item, programs)
	if err != nil || len(changes) == 0 {
		return item, err
	}
	first := min(len(changes), programsAnEdit)
	item.Skip = ""
	item.Mutations = append(item.Mutations, changes[:first]...)
	for part := range slices.Chunk(changes[first:], programsAnEdit) {
		s.rest = append(s.rest, Item{Line: item.Line, Title: item.Title, Kind: item.Kind, Space: item.Space, Record: item.Record, Mutations: part, Along: true, Rest: true})
	}
	return item, nil
}

func (s *installing) changes(item *Item, programs []string) ([]record.Mutation, error) {
	here, err := s.views.View(item.Record)
	if err != nil {
		return nil, err
	}
	byHand, listed := map[string]bool{}, map[string]bool{}
	var changes []record.Mutation
	if here != nil {
		item.Space = here.Space
		rows, err := s.history(here.ID)
		if err != nil {
			return nil, err
		}
		for _, row := range rows {
			if row.Field == asset.FieldSoftware {
				byHand[cmp.Or(row.To.AsText(), row.From.AsText())] = row.Action != Action
			}
		}
		for _, element := range here.Fields[asset.FieldSoftware].Elements {
			program := element.Value.AsText()
			listed[program] = true
			if _, installed := slices.BinarySearch(programs, program); !installed && !byHand[program] {
				gone := record.Mutation{Op: record.OpRemove, Record: here.ID, Field: asset.FieldSoftware, Value: element.Value}
				here.Complete(&gone)
				changes = append(changes, gone)
				item.differs(asset.FieldSoftware, element.Value, nil, false)
			}
		}
	}
	for _, program := range programs {
		switch {
		case listed[program]:
		case byHand[program]:
			item.keep("installed software")
			item.differs(asset.FieldSoftware, nil, record.Text(program), true)
		default:
			if here != nil {
				item.differs(asset.FieldSoftware, nil, record.Text(program), false)
			}
			changes = append(changes, record.Mutation{Op: record.OpAdd, Record: item.Record, Field: asset.FieldSoftware, Value: record.Text(program)})
		}
	}
	return changes, nil
}
