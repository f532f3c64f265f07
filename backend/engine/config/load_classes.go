package config

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"reflect"
	"slices"
	"strings"

	meaning "holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
)

func classShape() Shape {
	return group(
		"",
		must("label", text("what people call one of them")),
		may("parent", text("the key of the class that it is a sort of: it has that one's attributes too")),
		may("icon", choice("its picture in lists", asset.Icons()...)),
		may("attributes", list("what is known of them beside the fields that all assets have", fieldShape())),
		may(
			"relations",
			list(
				"what they can be to other assets and to services; left out: as the parent has it, or all",
				text("one of "+strings.Join(meaning.Relations(), ", ")),
			),
		),
		may("unused", flag("whether nobody chooses the class any more; assets that have it keep it")),
	)
}

// classFile is a class as people define it.
type classFile struct {
	Label      string     `yaml:"label"`
	Parent     string     `yaml:"parent"`
	Icon       string     `yaml:"icon"`
	Attributes []ownField `yaml:"attributes"`
	Relations  []string   `yaml:"relations"`
	Unused     bool       `yaml:"unused"`
}

// classes loads the classes of assets: those that Holdfast comes with, and in their place or beside them those of the files. A site from before there were
// classes has them too.
func (l *loader) classes() {
	starter, err := Starter()
	if err != nil {
		l.problems = append(l.problems, ofFile(filesClass, "The classes that Holdfast comes with cannot be read."))
		return
	}
	given := l.tree
	defer func() { l.tree = given }()
	l.tree = Tree{}
	maps.Copy(l.tree, given)
	for file, content := range starter {
		if _, own := given[file]; !own && isClass(file) {
			l.tree[file] = content
		}
	}
	files, documents := map[string]*classFile{}, map[string]*document{}
	l.each(filesClass, func(file string) {
		class := &classFile{}
		if d := l.read(file, class); d != nil {
			key := keyOf(file)
			files[key], documents[key] = class, d
			made := asset.Class{Key: key, Label: class.Label, Parent: class.Parent, Icon: class.Icon, Unused: class.Unused}
			if class.Relations != nil {
				made.Relations = append([]string{}, d.passUnknown("relations", class.Relations, meaning.Relations(), "relation")...)
			}
			l.made.Classes = append(l.made.Classes, made)
		}
	})
	slices.SortFunc(l.made.Classes, func(a, b asset.Class) int {
		return cmp.Or(cmp.Compare(strings.ToLower(a.Label), strings.ToLower(b.Label)), cmp.Compare(a.Key, b.Key))
	})
	// What Holdfast comes with goes first, so that a file is told where it differs.
	fromFile := func(c asset.Class) int {
		if _, own := given[path.Join(path.Dir(filesClass), c.Key+".yaml")]; own {
			return 1
		}
		return 0
	}
	inOrder := slices.Clone(l.made.Classes)
	slices.SortStableFunc(inOrder, func(a, b asset.Class) int { return fromFile(a) - fromFile(b) })
	for _, class := range inOrder {
		d := documents[class.Key]
		l.checkParent(d, class)
		for i, attribute := range files[class.Key].Attributes {
			l.attribute(d, fmt.Sprintf("attributes[%d]", i), class.Key, attribute)
		}
		l.keep(d)
	}
}

func isClass(file string) bool {
	fits, err := path.Match(filesClass, file)
	return err == nil && fits
}

// checkParent tells a parent that is not there, or that is a sort of its own child.
func (l *loader) checkParent(d *document, class asset.Class) {
	if class.Parent == "" {
		return
	}
	keys := make([]string, len(l.made.Classes))
	for i, other := range l.made.Classes {
		keys[i] = other.Key
	}
	if d.one("parent", class.Parent, keys, "class") && slices.Contains(asset.Sorts(l.made.Classes, class.Key), class.Parent) {
		d.wrong("parent", fmt.Sprintf("%q is itself a sort of %q.", class.Parent, class.Key), nil)
	}
}

// attribute adds a field of one's own that is asked for with assets of a class and of all sorts of it. Classes that are no sort of each other may have it in
// common.
func (l *loader) attribute(d *document, path, class string, attribute ownField) {
	definition, ok := attribute.definition(d, path, kindNames())
	if !ok {
		return
	}
	sorts := asset.Sorts(l.made.Classes, class)
	of := []record.Condition{{Field: asset.FieldClass, Values: sorts}}
	at := slices.IndexFunc(l.made.Fields[asset.Asset], func(f record.Definition) bool { return f.Name == definition.Name })
	if at < 0 {
		definition.ShownWhen = of
		l.made.Fields[asset.Asset] = append(l.made.Fields[asset.Asset], definition)
		return
	}
	there := &l.made.Fields[asset.Asset][at]
	alike := *there
	alike.ShownWhen = nil
	if len(there.ShownWhen) != 1 || there.ShownWhen[0].Field != asset.FieldClass || !reflect.DeepEqual(alike, definition) {
		d.wrong(path+".key", fmt.Sprintf("%q means something else elsewhere. Say the same there and here, or take another key.", attribute.Key), nil)
		return
	}
	for _, key := range sorts {
		if !slices.Contains(there.ShownWhen[0].Values, key) {
			there.ShownWhen[0].Values = append(there.ShownWhen[0].Values, key)
		}
	}
}
