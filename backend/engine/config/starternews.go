package config

import (
	"path"
	"slices"

	"github.com/goccy/go-yaml"
)

// growing are the folders of the starter pack that later versions of the program add to: what people fill in, choose from and send. How a site works, such as its
// life cycles and service levels, is left as it is.
var growing = []string{"forms", "templates", "templates/kinds", "replies", "macros", "classes", "runbooks"}

// StarterNews gives what the starter pack has by now and a configuration lacks, as the files that would change: new ones, and roles.yaml with the roles that it has
// no entry for. What is there stays as it is, and what would not fit is left out. The files are in the language in which the configuration was begun.
func (s *Schema) StarterNews(tree Tree) (Tree, error) {
	starter, err := starterLike(tree)
	if err != nil {
		return nil, err
	}
	news := Tree{}
	for file, text := range starter {
		if _, there := tree[file]; !there && slices.Contains(growing, path.Dir(file)) {
			news[file] = text
		}
	}
	if roles := s.withNewRoles(tree[fileRoles], starter[fileRoles]); roles != tree[fileRoles] {
		news[fileRoles] = roles
	}
	for len(news) > 0 {
		_, problems := s.Load(tree.with(news))
		unfit := 0
		for _, problem := range problems {
			if _, added := news[problem.File]; added {
				delete(news, problem.File)
				unfit++
			}
		}
		if unfit == 0 {
			break // what else is wrong was wrong before
		}
	}
	return news, nil
}

// starterLike gives the starter pack in the language of a configuration: the one of which it still has more files.
func starterLike(tree Tree) (Tree, error) {
	english, err := Starter()
	if err != nil {
		return nil, err
	}
	german, err := GermanStarter()
	if err != nil {
		return nil, err
	}
	more := 0
	for file, text := range tree {
		if english[file] == german[file] {
			continue
		}
		if text == german[file] {
			more++
		} else if text == english[file] {
			more--
		}
	}
	if more > 0 {
		return german, nil
	}
	return english, nil
}

func (t Tree) with(others Tree) Tree {
	both := Tree{}
	for _, tree := range []Tree{t, others} {
		for file, text := range tree {
			both[file] = text
		}
	}
	return both
}

// withNewRoles adds the roles that a file lacks, after its own; the text as it is where that cannot be read.
func (s *Schema) withNewRoles(text, starter string) string {
	own, ownRoles := rolesIn(text)
	_, offered := rolesIn(starter)
	if own == nil {
		return text
	}
	known := map[any]bool{}
	for _, role := range ownRoles {
		known[keyIn(role)] = true
	}
	lacked := slices.DeleteFunc(offered, func(role any) bool { return known[keyIn(role)] })
	if len(lacked) == 0 {
		return text
	}
	own["roles"] = append(ownRoles, lacked...)
	if written, err := Rewrite(text, own, s.shapeOf(fileRoles)); err == nil {
		return written
	}
	return text
}

func rolesIn(text string) (file map[string]any, roles []any) {
	if yaml.Unmarshal([]byte(text), &file) != nil {
		return nil, nil
	}
	roles, _ = file["roles"].([]any)
	return file, roles
}

func keyIn(role any) any {
	named, _ := role.(map[string]any)
	return named["key"]
}
