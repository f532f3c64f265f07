package document

import (
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/i18n"
)

func TestAPictureThatMayBeCoveredIsLeftOut(t *testing.T) {
	const (
		picture = `<pic><blipFill><blip embed="p"/></blipFill></pic>`
		box     = `<wsp><spPr><prstGeom prst="rect"/><solidFill/></spPr></wsp>`
		shot    = "<p>" + screenshot + "</p>"
	)
	anchored := func(attributes, content string) string {
		return "<p><r><drawing><anchor " + attributes + ">" + content + "</anchor></drawing></r></p>"
	}
	styled := func(properties string) string {
		return shot + anchored("", "<wsp><spPr>"+properties+`</spPr><style><fillRef idx="1"/></style></wsp>`)
	}
	legacy := func(name, attributes, content string) string {
		return shot + "<p><r><pict><" + name + ` style="position:absolute" ` + attributes + ">" + content + "</" + name + "></pict></r></p>"
	}
	group := func(members string) string {
		return "<p><r><drawing><inline><wgp>" + members + "</wgp></inline></drawing></r></p>"
	}
	text := func(count int) string { return strings.Repeat(paragraph("", "x"), count) }
	check := func(name, body string, isCovered bool) {
		page := read(t, "a.docx", docx(paragraph("", "Sign in")+body)).Pages[0]
		isReported := slices.ContainsFunc(page.Warnings, func(w i18n.Text) bool { return w.ID() == pictureCovered("").ID() })
		if isReported != isCovered || (len(page.Files) == 0) != isCovered {
			t.Errorf("%s: got %d files and %v", name, len(page.Files), page.Warnings)
		}
	}
	for name, body := range map[string]string{
		"in its paragraph":       "<p>" + floating(box) + screenshot + "</p>",
		"from above":             anchored("", box) + text(coverReach-1) + shot,
		"from below":             shot + text(coverReach) + strings.Repeat("<p/>", 20) + anchored("", box),
		"from another cell":      "<tbl><tr><tc>" + shot + "</tc><tc>" + text(9) + anchored("", box) + "</tc></tr></tbl>",
		"filled by its style":    styled(""),
		"nearly opaque":          styled(`<solidFill><srgbClr><alpha val="90000"/></srgbClr></solidFill>`),
		"in a group":             group(picture + box),
		"both behind the text":   anchored(`behindDoc="1"`, box) + anchored(`behindDoc="1"`, picture),
		"on a floating picture":  anchored("", box) + anchored(`relativeHeight="251658240"`, picture),
		"ink":                    shot + anchored("", "<contentPart/>"),
		"VML":                    legacy("rect", "", ""),
		"VML ink":                legacy("shape", `filled="f"`, "<ink/>"),
		"VML group":              `<p><r><pict><group><shape><imagedata id="p"/></shape><oval/></group></pict></r></p>`,
		"VML text box with fill": legacy("shape", `type="#_x0000_t202"`, ""),
	} {
		check(name, body, true)
	}
	for name, body := range map[string]string{
		"far away":         shot + text(coverReach+1) + anchored("", box),
		"behind the text":  shot + anchored(`behindDoc="1"`, box),
		"below in a group": group(box + picture),
		"deleted":          shot + "<p><del>" + floating(box) + "</del></p>",
		"frame":            styled("<noFill/><ln><solidFill/></ln>"),
		"arrow":            styled(`<prstGeom prst="rightArrow"/>`),
		"connector":        styled(`<prstGeom prst="straightConnector1"/>`),
		"tint":             styled(`<solidFill><srgbClr><alpha val="30000"/></srgbClr></solidFill>`),
		"VML frame":        legacy("rect", `filled="f"`, ""),
		"VML line":         legacy("line", "", ""),
		"VML arrow":        legacy("shape", `type="#_x0000_t32"`, ""),
	} {
		check(name, body, false)
	}
	expect(t, read(t, "a.docx", docx(paragraph("", "Sign in")+anchored("", picture)+shot)),
		"Sign in\n"+screenshotText, pictureCovered("Sign in"), markersMoved)
}

func TestACoveredPictureInAPageFromWordIsLeftOut(t *testing.T) {
	convert := func(shape string) *Collection {
		return read(t, "a.htm", "<p>Sign in<p>"+shape+"<![if !vml]><span style='mso-ignore:vglayout;position:absolute;z-index:1'>"+
			"<img src=1.png></span><![endif]><img src=2.png>", "1.png", png, "2.png", png)
	}
	for _, shape := range []string{"", `<!--[if gte vml 1]><v:rect fillcolor="black"/><![endif]-->`} {
		expect(t, convert(shape), "Sign in\n![](/f/1.png)", markersMoved, pictureCovered("Sign in"))
	}
	expect(t, convert(`<!--[if gte vml 1]><v:shape type="#_x0000_t32"><v:stroke endarrow="block"/></v:shape><![endif]-->`),
		"Sign in\n![](/f/1.png)![](/f/2.png)", markersMoved)
}
