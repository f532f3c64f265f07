package api

import (
	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
)

// valueOf reads a JSON value as a field's type takes it.
func (v *Services) valueOf(definition record.Definition, given any) (record.Value, error) {
	refuse := func() (record.Value, error) {
		return nil, fault.Newf(fault.Invalid, "api.valueOf", "%s does not take this value.", definition.Label)
	}
	if given == nil {
		return nil, nil
	}
	switch definition.Type {
	case record.TypeInteger, record.TypeMoney:
		number, ok := given.(float64)
		if !ok || number != float64(int64(number)) {
			return refuse()
		}
		return record.Integer(int64(number)), nil
	case record.TypeFlag:
		flag, ok := given.(bool)
		if !ok {
			return refuse()
		}
		return record.Flag(flag), nil
	case record.TypeEntry:
		return entryOf(definition, given)
	case record.TypeLink:
		return linkOf(definition, given)
	}
	text, ok := given.(string)
	if !ok {
		return refuse()
	}
	return v.textValue(definition, text)
}

func (v *Services) textValue(definition record.Definition, text string) (record.Value, error) {
	if text == "" {
		return nil, nil
	}
	switch definition.Type {
	case record.TypeRef:
		id, err := ParseID(text)
		return record.Ref(id), err
	case record.TypeInstant:
		return v.instantValue(definition, text)
	}
	return record.Text(text), nil
}

func entryOf(definition record.Definition, given any) (record.Value, error) {
	parts, ok := given.(map[string]any)
	if !ok {
		return nil, fault.Newf(fault.Invalid, "api.valueOf", "%s takes an entry with a text.", definition.Label)
	}
	named := make(map[string]record.Value, len(parts))
	for name, part := range parts {
		switch part := part.(type) {
		case string:
			named[name] = record.Text(part)
		case float64:
			named[name] = record.Integer(int64(part))
		case bool:
			named[name] = record.Flag(part)
		case []any:
			if name == entryfile.ItemFiles {
				texts := make([]string, len(part))
				for i, one := range part {
					texts[i], _ = one.(string) // anything else is refused as no id
				}
				files, err := ParseFileList(texts)
				if err != nil {
					return nil, err
				}
				named[name] = entryfile.List(files)
			}
		}
	}
	return record.Named(named), nil
}

func ParseID(text string) (record.ID, error) {
	id, err := uuid.Parse(text)
	if err != nil {
		return record.ID{}, fault.Newf(fault.Invalid, "api.parseID", "%q is not the id of a record.", text)
	}
	return id, nil
}

func parseEdits(texts []string) ([]record.EditID, error) {
	ids := make([]record.EditID, 0, len(texts))
	for _, text := range texts {
		id, err := record.ParseEditID(text)
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}
