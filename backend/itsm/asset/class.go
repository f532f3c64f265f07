package asset

import "slices"

// Class is a configured asset class (CI class). The attributes that are specific to a class are custom fields.
type Class struct {
	Key    string // stored in records
	Label  string
	Parent string // the key of the parent class; empty for a top-level class
	Icon   string
	// Relations are the keys of the relation types that its assets may have, in addition to those open to all records. If nil, they are
	// inherited from the parent, or unrestricted if there is no parent.
	Relations []string
	Unused    bool // the class can no longer be selected
}

// Icons returns the names of the icons that a class can have.
func Icons() []string {
	return []string{
		"access-point", "application", "certificate", "cluster", "computer", "database", "desktop", "device", "domain", "internet",
		"laptop", "network", "phone", "printer", "rack", "screen", "server", "software", "storage", "tablet", "ups", "virtual-machine",
	}
}

// Lineage returns a class followed by its ancestors, nearest first. It stops at a cycle.
func Lineage(classes []Class, key string) []Class {
	var line []Class
	for key != "" {
		at := slices.IndexFunc(classes, func(c Class) bool { return c.Key == key })
		if at < 0 || slices.ContainsFunc(line, func(c Class) bool { return c.Key == key }) {
			break
		}
		line = append(line, classes[at])
		key = classes[at].Parent
	}
	return line
}

// WithSubclasses returns the keys of a class and all its descendants.
func WithSubclasses(classes []Class, key string) []string {
	var keys []string
	for _, class := range classes {
		if slices.ContainsFunc(Lineage(classes, class.Key), func(c Class) bool { return c.Key == key }) {
			keys = append(keys, class.Key)
		}
	}
	return keys
}

// RelationsOf returns the relation types that assets of a class may have, or nil if all are allowed.
func RelationsOf(classes []Class, key string) []string {
	for _, class := range Lineage(classes, key) {
		if class.Relations != nil {
			return class.Relations
		}
	}
	return nil
}

// IconOf returns the icon of a class or of its nearest ancestor that has one, or "".
func IconOf(classes []Class, key string) string {
	for _, class := range Lineage(classes, key) {
		if class.Icon != "" {
			return class.Icon
		}
	}
	return ""
}
