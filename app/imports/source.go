package imports

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store/sealedfile"
	"holdfast/backend/exchange"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/ticket"
)

// source is a file being read, with the mapping that is in use.
type source struct {
	exchange.Source
	agent   bool // a device tells of itself
	file    *sealedfile.File
	content io.ReadSeeker // of a table: the file, or what was made of it
	mapping string
	columns []string
	view    *api.ImportTable
	open    bool // questions have to be answered first
	here    *exchange.Directory
	// surveyed is what the rows of a table tell together: from the plan, or found out now.
	surveyed *exchange.Survey
	looked   func(rows int)
}

func (s *source) close() {
	// Nothing was written, so nothing can be lost here.
	_ = s.file.Close()
}

// source opens the job's file as what it was announced to be, or as what it is.
func (x *Imports) source(ctx context.Context, j *job, mapping string, corrections *api.ImportCorrections) (*source, error) {
	const op = "imports.source"
	file, err := x.box.Open(j.path)
	if err != nil {
		return nil, fault.Wrap(err, fault.Invalid, op, "The file is empty. Choose another one.")
	}
	s := &source{file: file, content: file, mapping: mapping, surveyed: j.surveyed, looked: x.progress(j)}
	if s.surveyed != nil {
		s.columns = j.view.Columns
	}
	kind := j.wish.Kind
	if corrections.Kind != "" {
		x.update(j, func(*api.Import) { j.wish.Kind = corrections.Kind })
	}
	as := j.wish.As
	if as == api.ImportAuto && j.form == "" {
		if j.form, err = x.formOf(s); err != nil {
			s.close()
			return nil, err
		}
	}
	if as == api.ImportAuto {
		as = j.form
	}
	switch as {
	case "servicenow-log":
		err = x.log(s)
	case formInventory:
		err = x.inventory(ctx, s, corrections)
	case "csv":
		if err = refuseInventory(file); err == nil {
			err = x.table(ctx, s, kind, corrections)
		}
	default:
		err = x.lines(ctx, s)
	}
	if err != nil {
		s.close()
		// With the columns and the mapping at hand, a person can mend the mapping and have the file checked again.
		x.update(j, func(view *api.Import) {
			view.Mapping, view.Columns, view.Table = cmp.Or(s.mapping, view.Mapping), s.columns, s.view
		})
		return nil, err
	}
	s.Source = exchange.Lacking(s.Source, x.config.Kinds(), x.config.Asked)
	return s, nil
}

// formOf tells what a file is by how it begins, and keeps the headings of a table.
func (x *Imports) formOf(s *source) (string, error) {
	file := s.file
	start := make([]byte, 64)
	n, err := io.ReadFull(file, start)
	if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) && !errors.Is(err, io.EOF) {
		return "", err
	}
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return "", err
	}
	if strings.HasPrefix(strings.TrimSpace(string(start[:n])), "{") && exchange.OfExport(file) == nil {
		return "jsonl", nil
	}
	if found, err := isInventory(file); found || err != nil {
		return formInventory, err
	}
	table, err := tabular.Open(file, tabular.Options{})
	if err != nil {
		return "", err
	}
	if table.Question == nil {
		s.columns = table.Headings
	}
	mapping, _, err := x.config.LogMapping("")
	if err == nil && table.Question == nil && exchange.IsLog(&mapping, table.Headings) {
		return "servicenow-log", nil
	}
	return "csv", nil
}

func (x *Imports) space() record.Space { return record.SiteSpace(x.config.Actor.Site) }

func (x *Imports) lines(ctx context.Context, s *source) error {
	if err := exchange.OfExport(s.file); err != nil {
		return cmp.Or(refuseInventory(s.file), err)
	}
	here, err := exchange.NewDirectory(ctx, x.config.Store)
	if err != nil {
		return err
	}
	lines := exchange.ReadLines(s.file, x.config.Kinds(), x.config.Store)
	s.Source, s.here = lines, here
	return lines.KnowingWhoIsHere(s.file, here)
}

func (x *Imports) log(s *source) error {
	mapping, text, err := x.config.LogMapping(s.mapping)
	if err != nil {
		return err
	}
	s.mapping = text
	s.Source, err = exchange.ReadLog(s.file, mapping, x.space(), x.config.Store)
	return err
}

func (x *Imports) table(ctx context.Context, s *source, kind string, corrections *api.ImportCorrections) error {
	found, kept, err := x.mappingFor(s)
	if err != nil {
		return err
	}
	mapping, outdated := found.Mapping, kept && !found.KindChecked
	if kept && kind != "" && kind != mapping.Kind && !(ticket.Is(kind) && ticket.Is(mapping.Kind)) {
		mapping = exchange.TableMapping{Answers: mapping.Answers} // the saved columns belong to another kind
	}
	kept = kept && kind == "" && corrections.Kind == ""
	mapping.Kind = cmp.Or(kind, mapping.Kind)
	proposed := len(mapping.Fields) == 0 || cmp.Or(corrections.Kind, mapping.Kind) != mapping.Kind
	if mapping, err = corrected(mapping, corrections); err != nil {
		return err
	}
	if proposed {
		mapping.Fields = nil
	}
	if s.here == nil {
		if s.here, err = exchange.NewDirectory(ctx, x.config.Store); err != nil {
			return err
		}
	}
	around := exchange.Surroundings{
		Corrected: corrections.Columns,
		Space:     x.space(), Views: x.config.Store, Here: s.here, Choice: x.choice, Phase: x.config.Phase, Initial: x.config.Initial,
		Zone:    x.config.Zone(),
		Columns: s.columns, Kept: kept, Surveyed: s.surveyed, Looked: s.looked, Now: x.config.Wall(), Agent: s.agent,
		Outdated: outdated,
	}
	table, err := exchange.ReadTable(s.content, mapping, x.config.Kinds(), around)
	if table != nil {
		s.columns, s.open = slices.Clone(table.Headings), table.Open()
		s.view, s.surveyed = x.tableView(&table.Layout), nil
		if err == nil && !s.open {
			s.surveyed = &table.Survey
		}
		shown, marshalling := yaml.Marshal(table.Mapping)
		if marshalling != nil {
			return marshalling
		}
		s.mapping = string(shown)
		s.Source = table
	}
	return err
}

// mappingFor gives the mapping that people gave, or the one that was kept when they used it last for a table with these headings.
func (x *Imports) mappingFor(s *source) (mapping keptMapping, kept bool, err error) {
	const op = "imports.mapping"
	if s.mapping != "" {
		if err := yaml.UnmarshalWithOptions([]byte(s.mapping), &mapping.Mapping, yaml.Strict()); err != nil {
			return mapping, false, fault.Wrap(err, fault.Invalid, op, "The mapping cannot be read: "+yaml.FormatError(err, false, false))
		}
	} else if table, err := tabular.Open(s.content, tabular.Options{Columns: s.columns}); err == nil && table.Question == nil {
		mapping = x.kept.find(table.Headings)
		return mapping, true, nil
	}
	return mapping, false, nil
}

// choice gives the key of a field's choice that is written as its key or its label.
func (x *Imports) choice(kind, field, word string) string {
	for _, choice := range x.config.Choices(kind, field) {
		if exchange.IsSameName(word, choice.Key) || exchange.IsSameName(word, choice.Label) {
			return choice.Key
		}
	}
	return ""
}

func contains(list []string, wanted string) bool { return slices.Contains(list, wanted) }
