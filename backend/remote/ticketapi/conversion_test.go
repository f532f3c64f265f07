package ticketapi

import (
	"encoding/json"
	"testing"

	"holdfast/backend/exchange/markup"
	"holdfast/backend/itsm/migration"
)

func decoded[T any](t *testing.T, response string) *T {
	t.Helper()
	value := new(T)
	if err := json.Unmarshal([]byte(response), value); err != nil {
		t.Fatal(err)
	}
	return value
}

func TestTextsReadAsTheyDidInTheTool(t *testing.T) {
	zammadText := func(media, body string) string {
		c, _ := (&zammadArticle{ContentType: media, Body: body}).comment("1", migration.Person{})
		return c.Text
	}
	for _, c := range []struct{ got, want string }{
		{markup.FromJournal("# rm *.tmp [code]<b>now</b>[/code] in __cache__"), `\# rm \*.tmp **now** in \_\_cache\_\_`},
		{zammadText("text/plain", "2*3*4"), `2\*3\*4`},
		{zammadText("text/html", "<div>2*3 <b>is</b> <code>a*b</code> &amp;lt;</div>"), "2\\*3 **is** `a*b` \\&lt;"},
		{jiraText("2*3*4 is *big*"), `2\*3\*4 is **big**`},
		{jiraText("Thanks!It works! !a b.png|thumbnail! [^log.txt] {{[^a-z]}}"), "Thanks!It works! (a b.png) (log.txt) `[^a-z]`"},
	} {
		if c.got != c.want {
			t.Errorf("got %q, want %q", c.got, c.want)
		}
	}
}

func TestCommentsOutsideJiraServiceProjectsAreInternal(t *testing.T) {
	for projectType, want := range map[string]bool{"service_desk": true, "software": false} {
		issue := decoded[jiraIssue](t, `{"fields":{"project":{"projectTypeKey":"`+projectType+`"}}}`)
		if got := decoded[jiraComment](t, `{"jsdPublic":true}`).comment(issue.ticket("", true)); got.IsPublic != want {
			t.Errorf("%s: public is %v", projectType, got.IsPublic)
		}
	}
}

func TestARequestedItemFallsBackToItsRequestAndCatalogItem(t *testing.T) {
	got := decoded[snowRow](t, `{"opened_by":"agent","request.requested_for":"eva","cat_item":"Laptop"}`).ticket("", requestTable)
	if got.Requester.ID != "eva" || got.Title != "Laptop" {
		t.Errorf("got %+v", got)
	}
}

func TestTheHTMLPartOfAZammadEmailIsNoAttachment(t *testing.T) {
	article := decoded[zammadArticle](t, `{"attachments":[{"id":1,"preferences":{"content-alternative":true}},{"id":2}]}`)
	if _, files := article.comment("1", migration.Person{}); len(files) != 1 || files[0].ID != "2" {
		t.Errorf("got %+v", files)
	}
}
