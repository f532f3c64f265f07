package config

import (
	"slices"

	"github.com/goccy/go-yaml"
)

// fileModules says which modules the interface shows.
const fileModules = "interface/modules.yaml"

// Module is a part of the product that an organisation can switch off. That hides it in the interface; its records, jobs and routes remain.
type Module struct {
	Key string
	// Kinds are the kinds of record that belong to it.
	Kinds []string
	// Pages are the pages of the manual that are only about it, without their extension.
	Pages []string
	// IsBasic says that it is on unless it is switched off. Another module without a setting is on once it has records.
	IsBasic bool
}

// ModuleKeys returns the keys of all modules.
func (s *Schema) ModuleKeys() (keys []string) {
	for _, module := range s.Modules {
		keys = append(keys, module.Key)
	}
	return keys
}

// modulesShape describes the file that switches modules on and off.
func (s *Schema) modulesShape() Shape {
	var fields []Field
	for _, key := range s.ModuleKeys() {
		fields = append(fields, Optional(key, Flag("whether the interface shows this module")))
	}
	return Object("", fields...)
}

// loadModules loads the settings of the modules and reports the file's problems.
func (l *Loader) loadModules(file string) {
	if d := l.Read(file, &l.config.moduleSettings); d != nil {
		l.Collect(d)
	}
}

// Modules returns the modules that are on, and those that are off. counts holds the number of records of each kind.
func (c *Configuration) Modules(counts map[string]int) (on, off []Module) {
	for _, module := range c.schema.Modules {
		isOn, isSet := c.moduleSettings[module.Key]
		if !isSet {
			isOn = module.IsBasic || slices.ContainsFunc(module.Kinds, func(kind string) bool { return counts[kind] > 0 })
		}
		if isOn {
			on = append(on, module)
		} else {
			off = append(off, module)
		}
	}
	return on, off
}

// ChooseModules switches the chosen modules on in a starter tree, and all others off.
func (s *Schema) ChooseModules(starter Tree, chosen []string) error {
	var settings yaml.MapSlice
	for _, key := range s.ModuleKeys() {
		settings = append(settings, yaml.MapItem{Key: key, Value: slices.Contains(chosen, key)})
	}
	text, err := yaml.Marshal(settings)
	starter[fileModules] = string(text)
	return err
}
