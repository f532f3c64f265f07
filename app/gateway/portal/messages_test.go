package portal

import (
	"regexp"
	"slices"
	"testing"
)

func TestPagesUseExactlyTheDeclaredMessages(t *testing.T) {
	var used, declared []string
	for _, page := range pages().Templates() {
		for _, match := range regexp.MustCompile(`\.T "([^"]+)"`).FindAllStringSubmatch(page.Tree.Root.String(), -1) {
			used = append(used, match[1])
		}
	}
	for _, message := range pageMessages {
		declared = append(declared, message.ID())
	}
	slices.Sort(used)
	slices.Sort(declared)
	if used = slices.Compact(used); !slices.Equal(used, declared) {
		t.Errorf("the templates use %v, but pageMessages has %v", used, declared)
	}
}
