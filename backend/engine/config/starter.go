package config

import (
	"embed"
	"io/fs"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record/textmerge"
)

// starterFiles holds the starter configuration in English, a folder starter-<tag> with the translated files of each other language, and
// the files of the first commit.
//
//go:embed starter starter-* firstcommit
var starterFiles embed.FS

// FirstCommit returns the files of the root commit of every site's configuration. Devices of all releases compute that commit on their
// own and must get the same hash, so the folder firstcommit must never change. A new site publishes StarterIn on top of it.
func FirstCommit() (Tree, error) {
	tree := Tree{}
	return tree, tree.addEmbedded("firstcommit")
}

// Starter returns the configuration that a new site starts with, in English.
func Starter() (Tree, error) {
	tree := Tree{}
	return tree, tree.addEmbedded("starter")
}

// StarterIn returns the starter configuration in a language. Its keys and rules are those of Starter, and files without a translation
// are in English.
func StarterIn(locale i18n.Locale) (Tree, error) {
	tree, err := Starter()
	if err != nil {
		return nil, err
	}
	folder := "starter-" + locale.Tag()
	if _, missing := fs.Stat(starterFiles, folder); missing == nil {
		err = tree.addEmbedded(folder)
	}
	return tree, err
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
