package document

import "testing"

const styledText = "<p>a</p><aside id=i class='x y'>b</aside>"

func TestTextThatAPagesOwnRuleHidesIsLeftOut(t *testing.T) {
	convert := func(rules string) *Collection { return read(t, "a.html", "<style>"+rules+"</style>"+styledText) }
	for _, rules := range []string{
		".x { display: none }", "h1, #i{color:red;DISPLAY:none}", "<!-- /* } */ aside{display:none} -->",
		"@import 'b';aside.x{display:none}",
		".x{display:none} aside{display:block}", ".x{display:none!important} #i{display:block}", "@media screen{.x{display:none}}",
	} {
		expect(t, convert(rules), "a", hiddenText)
	}
	for _, rules := range []string{
		"@media print{p{color:red} .x{display:none}}", "/* .x{display:none} */", ".x::after{display:none}", "nav .x{display:none}",
		".x.y{display:block} .x{display:none}", ".x{display:none} .y{display:block}",
	} {
		expect(t, convert(rules), "a\nb")
	}
	expect(t, convert(".x{display:none} .open .x{display:block}"), "a\nb", interactive)
	expect(t, read(t, "a.html", "<style media=print>.x{display:none}</style>"+styledText), "a\nb")
	expect(t, read(t, "a.html", "<style>p{display:none}</style><p style=display:block>a"), "a")
}

func FuzzDisplayRules(f *testing.F) {
	f.Add("}@media screen{.x,a>b{display:none!important}}{")
	f.Fuzz(func(t *testing.T, text string) {
		style := element("style")
		addText(style, text)
		for _, rule := range displayRules(style) {
			if rule.selector == nil || rule.hides && rule.isConditional {
				t.Errorf("%q has the rule %v", text, rule)
			}
		}
	})
}
