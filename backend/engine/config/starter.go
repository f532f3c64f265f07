package config

import (
	"embed"
	"io/fs"
	"strings"

	"holdfast/backend/engine/record/textmerge"
)

// starterFiles are what a new site begins with, in English, and the same files in German where people read them.
//
//go:embed starter starter-de
var starterFiles embed.FS

// Starter gives the configuration that every new site begins with.
func Starter() (Tree, error) {
	tree := Tree{}
	return tree, tree.add("starter")
}

// GermanStarter gives the same configuration with German texts. Keys and rules are those of Starter.
func GermanStarter() (Tree, error) {
	tree, err := Starter()
	if err != nil {
		return nil, err
	}
	return tree, tree.add("starter-de")
}

// add puts the files of a folder into the tree, in the place of those that it has.
func (t Tree) add(folder string) error {
	return fs.WalkDir(starterFiles, folder, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := starterFiles.ReadFile(path)
		t[strings.TrimPrefix(path, folder+"/")] = textmerge.Normalise(string(content))
		return err
	})
}
