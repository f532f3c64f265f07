package document

import (
	"strings"
	"testing"
)

const (
	instruction = "Restart the router, wait until all of its lights are green again, and then connect the client to the office network."
	threeLinks  = "<a href=https://a.org/1>Mail</a> <a href=https://a.org/2>Print</a> <a href=https://a.org/3>Wifi</a>"
	linksAsText = "[Mail](https://a.org/1) [Print](https://a.org/2) [Wifi](https://a.org/3)"
	siteHeader  = "<title>VPN</title><div>" + threeLinks + "</div>"
)

// longText is long enough for Readability to accept it as an article.
var longText, longMarkdown = strings.Repeat("<p>"+instruction+"</p>", 6), strings.Repeat(instruction+"\n", 6)

func TestTheSiteAroundAnArticleIsLeftOutAndQuoted(t *testing.T) {
	const notice = "Call 123 if the line is down."
	for _, article := range []string{"<div class=a><h1>VPN</h1>" + longText + "</div>", "<main>" + longText + "</main>"} {
		c := read(t, "a.html", siteHeader+article+"<div class=b>© Contoso</div><div class=c>"+notice+"</div>")
		expect(t, c, strings.TrimSpace(longMarkdown), siteRemoved(notice+" | © Contoso"), navigationRemoved)
	}
}

func TestAnArticleKeepsWhatReadabilityWouldCleanAway(t *testing.T) {
	c := read(t, "a.html", siteHeader+"<div>"+longText+"<aside>Hot</aside><ul><li><input type=checkbox checked>Save</ul>"+
		"<pre><span class=comment># as root</span>\nls</pre><div class=related>"+threeLinks+"</div></div>")
	expect(t, c, longMarkdown+"Hot\n- [x] Save\n```\n# as root\nls\n```\n"+linksAsText, navigationRemoved)
}

func TestAnArticleIncludesItsShorterSections(t *testing.T) {
	for rest, want := range map[string]string{
		"<div class=part><h2>Then</h2>Wait</div>": "## Then\nWait", "<p>Wait</p>": "Wait", "<div><pre>ls</pre></div>": "```\nls\n```",
		"<figure>Plan</figure>": "Plan",
	} {
		c := read(t, "a.html", siteHeader+"<div><div class=part>"+longText+"</div>"+rest+"</div>")
		expect(t, c, longMarkdown+want, navigationRemoved)
	}
}

func TestOnlyASavedPageIsNarrowedToItsArticle(t *testing.T) {
	body := "<div class=a>" + longText + "</div><div class=footer>" + threeLinks + "</div>"
	for _, source := range []string{
		body, "<title>VPN</title><p class=MsoNormal></p>" + body, "<html xmlns:w=word><title>VPN</title>" + body,
		"<title>VPN</title>" + exported("", "VPN", body),
	} {
		expect(t, read(t, "a.html", source), longMarkdown+linksAsText)
	}
	expect(t, read(t, "a.html", "<title>VPN</title><h2>Links</h2><div>"+threeLinks+"</div><div>Ask Bo</div>"),
		"## Links\n"+linksAsText+"\nAsk Bo")
}

func TestAPageIsNarrowedToItsMainElementWithoutAMenu(t *testing.T) {
	for _, head := range []string{"", "<title>VPN</title>"} {
		for article, want := range map[string]string{
			"<p>Wait</p><button>Copy</button>": "Wait", "<div><button>Copy</button>\n<pre>ls</pre></div>": "```\nls\n```",
		} {
			c := read(t, "a.html", head+"<header>Staff portal</header><main><h1>VPN</h1><article>"+article+"</article></main>"+
				"<footer>Copyright Acme</footer>")
			expect(t, c, want, siteRemoved("Copyright Acme | Staff portal | Copy"))
		}
	}
	expect(t, read(t, "a.html", "<main><button>Why?</button><p>Because</p></main>"), "Why?\nBecause")
	expect(t, read(t, "a.html", "<main><h1>VPN</h1>Wait</main>"+longText), "Wait\n"+strings.TrimSpace(longMarkdown))
}

func TestAPageThatIsTooCostlyForReadabilityStaysWhole(t *testing.T) {
	c := read(t, "a.html", siteHeader+strings.Repeat("<div>", 150)+strings.Repeat(longText, 500))
	if page := c.Pages[0]; !strings.HasPrefix(written(page), linksAsText) || strings.Count(written(page), instruction) != 3000 {
		t.Errorf("got %.200q with %v", written(page), page.Warnings)
	}
}

func TestBreadcrumbsNameAPagesParent(t *testing.T) {
	c := read(t, "a.html", "<h1>VPN</h1>Text", "b.html",
		"<nav aria-label=Breadcrumb><a href=a.html>VPN</a><a href=gone.html>Gone</a><a href=b.html>Mail</a></nav><h1>Mail</h1>Text")
	expectOutline(t, c, "a.html: VPN <> [] files=0 restricted=false", "b.html: Mail <a.html> [] files=0 restricted=false")
}
