package document

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"golang.org/x/net/html"

	"holdfast/backend/core/fault"
	"holdfast/backend/format/budget"
)

var (
	frontMatter = regexp.MustCompile(`(?s)^(?:---[ \t]*\n((?:#[^\n]*\n|\n)*[\pL\w -]+:.*?)\n(?:---|\.\.\.)|\+\+\+\n(.*?)\n\+\+\+)[ \t]*(?:\n|$)`)
	// Hexo omits the opening line. Only a title tells that from an underlined heading.
	openFrontMatter = regexp.MustCompile(`^((?:\w+:.*\n(?:[ -] .*\n)*)*?title:.*(?:\n(?:\w+:.*|[ -] .*|))*?)()\n-{3,}[ \t]*(?:\n|$)`)
	htmlEntity      = regexp.MustCompile(`&#?\w+;`)
	tomlKey         = regexp.MustCompile(`(?m)^(\w+) *= *`)
	titleProperty   = regexp.MustCompile(`(?im)^title\s*[:=]`)
	beginsUpper     = regexp.MustCompile(`^\p{Lu}`) // A name in lower case identifies a page, and is not its title.
)

// readFrontMatter reads the YAML or simple TOML before a text, and returns the rest. If that cannot be read, it is kept as code.
// Beyond the budget it is an error, because it may say that the page is restricted.
func (d *draft) readFrontMatter(text string) (string, error) {
	const bytesMax = 8 << 10
	found := frontMatter.FindStringSubmatch(text[:min(len(text), bytesMax)])
	if found == nil {
		found = openFrontMatter.FindStringSubmatch(text[:min(len(text), bytesMax)])
	}
	if found == nil {
		text, d.isSitePage = strings.CutPrefix(text, "---\n---\n")
		return text, nil
	}
	d.isSitePage = true
	var properties yaml.MapSlice
	source := []byte(found[1] + tomlKey.ReplaceAllString(found[2], "$1: "))
	if err := budget.UnmarshalYAML(source, &properties, yaml.UseOrderedMap()); fault.Is(err, fault.Invalid) {
		return "", err
	} else if err != nil {
		return "````\n" + found[1] + found[2] + "\n````\n" + text[len(found[0]):], nil
	}
	var others []string
	for _, property := range properties {
		key, values := strings.Join(scalars(property.Key), ""), scalars(property.Value)
		if key == "name" && !titleProperty.MatchString(found[0]) && beginsUpper.MatchString(strings.Join(values, "")) {
			key = "title"
		}
		switch strings.ToLower(key) {
		case "title":
			d.Title = htmlEntity.ReplaceAllStringFunc(strings.Join(values, ", "), html.UnescapeString)
		case "tags", "labels", "keywords", "categories", "category":
			for label := range strings.SplitSeq(strings.Join(values, ","), ",") {
				if label = strings.TrimPrefix(oneLine(label), "#"); label != "" && !slices.Contains(d.Labels, label) {
					d.Labels = append(d.Labels, label)
				}
			}
		case "permalink", "slug":
			d.permalink = strings.Join(values, "")
		case "aliases":
			d.aliases = values
		case "private", "restricted", "confidential":
			d.Restricted = d.Restricted || among(strings.Join(values, ""), "true yes")
		default:
			if value := strings.Join(values, ", "); value != "" && readersProperty.MatchString(key) {
				label := []rune(strings.ReplaceAll(key, "_", " "))
				d.properties = append(d.properties, strings.ToUpper(string(label[0]))+string(label[1:])+": "+oneLine(value))
			} else {
				others = append(others, key)
			}
		}
	}
	if others != nil {
		d.warn(propertiesRemoved(strings.Join(others, ", ")))
	}
	return text[len(found[0]):], nil
}

// readersProperty matches the properties that tell a reader who is responsible for a page and how current it is, unlike those for a site.
var readersProperty = regexp.MustCompile(`(?i)^((doc(ument)?|policy|last|next|effective)[ _-]?)?(authors?|owners?|approv|review|version|` +
	`revision|status|date|updated|modified|created|expir|severity|classification|audience|subtitle|summary|description)[a-z _-]*$`)

// addProperties ends a page's text with the properties from its front matter that readers need.
func (d *draft) addProperties() {
	if d.properties == nil || isBlank(d.body) {
		return
	}
	add(d.body, "hr")
	for _, property := range d.properties {
		addText(add(d.body, "p"), property)
	}
}

// scalars returns a YAML value, or the items of a list, as texts.
func scalars(value any) (texts []string) {
	items, isList := value.([]any)
	if !isList {
		items = []any{value}
	}
	for _, item := range items {
		switch item.(type) {
		case string, bool, int64, uint64, float64:
			texts = append(texts, fmt.Sprint(item))
		}
	}
	return texts
}
