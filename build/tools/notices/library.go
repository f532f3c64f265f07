package main

import "path/filepath"

// library is one work of others, of which a part is in the program.
type library struct {
	name, version string
	folder        string
	// used are the folders with something that is in the program, and those around them up to folder: a part may have terms of its own.
	used           map[string]bool
	hasWebAssembly bool
}

// libraries are known by their folders, since npm can have two versions of one name.
type libraries map[string]*library

// use notes that a file of a library is in the program.
func (all libraries) use(name, version, folder, file string) {
	one := all[folder]
	if one == nil {
		one = &library{name: name, version: version, folder: folder, used: map[string]bool{folder: true}}
		all[folder] = one
	}
	for around := filepath.Dir(file); len(around) > len(folder); around = filepath.Dir(around) {
		one.used[around] = true
	}
	if filepath.Ext(file) == ".wasm" {
		one.hasWebAssembly = true
	}
}
