package asset

import "slices"

// Class is a sort of asset as the configuration defines it. What is known of its assets beside the fields that all have are fields of the organisation's own.
type Class struct {
	Key    string // records hold it
	Label  string
	Parent string // the key of the class that it is a sort of; "": of none
	Icon   string
	// Relations are the keys of what its assets can be to others, beside what any records can be to each other; nil: whatever its parent allows, and all without one.
	Relations []string
	Unused    bool // nobody chooses it any more
}

// Icons are the names of the pictures that classes can have.
func Icons() []string {
	return []string{
		"access-point", "application", "certificate", "cluster", "computer", "database", "desktop", "device", "domain", "internet", "laptop", "network", "phone",
		"printer", "rack", "screen", "server", "software", "storage", "tablet", "ups", "virtual-machine",
	}
}

// Lineage gives a class with those that it is a sort of, the nearest first. A circle ends it.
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

// Sorts gives the keys of a class and of all that are a sort of it.
func Sorts(classes []Class, key string) []string {
	var sorts []string
	for _, class := range classes {
		if slices.ContainsFunc(Lineage(classes, class.Key), func(c Class) bool { return c.Key == key }) {
			sorts = append(sorts, class.Key)
		}
	}
	return sorts
}

// RelationsOf gives the keys of what assets of a class can be to others; nil: whatever there is.
func RelationsOf(classes []Class, key string) []string {
	for _, class := range Lineage(classes, key) {
		if class.Relations != nil {
			return class.Relations
		}
	}
	return nil
}

// IconOf gives the name of the picture of a class: its own, or that of the nearest class that it is a sort of; "": none has one.
func IconOf(classes []Class, key string) string {
	for _, class := range Lineage(classes, key) {
		if class.Icon != "" {
			return class.Icon
		}
	}
	return ""
}
