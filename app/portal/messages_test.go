package portal

import (
	"regexp"
	"slices"
	"testing"
)

func TestPagesUseExactlyTheDeclaredMessages(t *testing.T) {
	var used, declared []string
	for _, match := range regexp.MustCompile(`\.T "([^"]+)"`).FindAllStringSubmatch(pagesText, -1) {
		used = append(used, match[1])
	}
	for _, message := range pageMessages {
		declared = append(declared, message.ID())
	}
	slices.Sort(used)
	slices.Sort(declared)
	if used = slices.Compact(used); !slices.Equal(used, declared) {
		t.Errorf("pages.html uses %v, but pageMessages has %v", used, declared)
	}
}
