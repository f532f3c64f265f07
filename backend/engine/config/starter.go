package config

import (
	"embed"
	"io/fs"
	"strings"

	"holdfast/backend/engine/record/textmerge"
)

// starterFiles holds the starter configuration in English, and German versions of the files that contain display texts.
//
//go:embed starter starter-de
var starterFiles embed.FS

// Starter returns the configuration that every new site starts with.
func Starter() (Tree, error) {
	tree := Tree{}
	return tree, tree.addEmbedded("starter")
}

// GermanStarter returns the starter configuration with German texts. Its keys and rules are those of Starter.
func GermanStarter() (Tree, error) {
	tree, err := Starter()
	if err != nil {
		return nil, err
	}
	return tree, tree.addEmbedded("starter-de")
}

// addEmbedded adds the files of an embedded folder to the tree, replacing those with the same path.
func (t Tree) addEmbedded(folder string) error {
	return fs.WalkDir(starterFiles, folder, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := starterFiles.ReadFile(path)
		t[strings.TrimPrefix(path, folder+"/")] = textmerge.Normalise(string(content))
		return err
	})
}
