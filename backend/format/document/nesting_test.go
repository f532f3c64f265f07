package document

import (
	"strings"
	"testing"
)

func TestHundredsOfNestedSpansAreRead(t *testing.T) {
	deep := "<p>" + strings.Repeat("<span>", 900) + "a <b>b</b>" + strings.Repeat("</span>", 900) + " c</p>"
	expect(t, read(t, "a.html", deep+"<p><span style='font-style:italic'>d</span>"), "a **b** c\n*d*")
	if root, err := parseXML(deep); err != nil || textOf(root) != "a b c" || root.LastChild.Data != " c" {
		t.Errorf("got %q, %v", textOf(root), err)
	}
}
