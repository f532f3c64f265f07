package mailcontent

import (
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/branding"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/people/notification"
)

func example(language, template string, custom map[string]string) *Content {
	base := Content{
		Locale: i18n.For(language), Zone: time.FixedZone("CET", 3600), Now: time.Date(2026, 5, 1, 9, 0, 0, 0, time.UTC), Mailbox: "IT",
		Templates: notification.Templates{language: custom},
	}
	return base.Example(template, func(about *Record, _ bool) { about.PortalLink = "https://help.example/portal/tickets/" + about.Number })
}

func textOf(c *Content) string {
	var outgoing mail.Outgoing
	c.Message().Fill(&outgoing, branding.Branding{})
	return c.Subject() + "\n" + outgoing.Text
}

func TestEveryTemplateHasAValidStartingTextAndShowsInItsExample(t *testing.T) {
	for _, language := range i18n.Languages() {
		for _, template := range notification.CustomizableTemplates() {
			start := StartingText(i18n.For(language.Tag), template, "IT {Lyon}")
			if problem := notification.ValidateTemplate(template, start); !problem.IsZero() {
				t.Errorf("%s, %s: %s", language.Tag, template, problem)
			}
			got := textOf(example(language.Tag, template, map[string]string{template: start + " Marker"}))
			if !strings.Contains(got, "Marker") {
				t.Errorf("%s, %s: %s", language.Tag, template, got)
			}
		}
	}
}

func TestAReplyIsGreetedAndSignedOnce(t *testing.T) {
	const own = "Best regards\nAlex Morgan, 2nd level"
	for _, c := range []struct{ text, signature, template, want string }{
		{"Please restart.", "", "", "Hello Eva Kern,\n\nPlease restart.\n\nKind regards\nAlex Morgan\nIT"},
		{"Hi Eva, please restart.", own, "", "Hi Eva, please restart.\n\n" + own},
		{"Eva, please restart.\n\nCheers\nAlex", "", "", "Eva, please restart.\n\nCheers\nAlex"},
		{"High load.\n\nCheers\nAlex", own, "", "Hello Eva Kern,\n\nHigh load.\n\nCheers\nAlex\n\nAlex Morgan, 2nd level"},
		{"Done.", "", "{text}\n\nYours\n{by}", "Done.\n\nYours\nAlex Morgan"},
		{"Done.", own, "{text}\n\nYours\n{by}\n\nNorthlake Ltd", "Done.\n\n" + own + "\n\nNorthlake Ltd"},
		{"Use {by}.", own, "{by} wrote:\n\n{text}", "Alex Morgan wrote:\n\nUse {by}.\n\n" + own},
	} {
		content := example("en", notification.Answer, map[string]string{notification.Answer: c.template})
		content.Items[0].Text, content.Items[0].Signature = c.text, c.signature
		if got := textOf(content); !strings.Contains(got, "hour\n"+c.want+"\n\nView in") {
			t.Errorf("want %q in %q", c.want, got)
		}
	}
}

func TestAReplyThatIsAlsoTheResolutionAppearsOnce(t *testing.T) {
	const reply = "Please restart."
	for _, c := range []struct{ resolution, template, want string }{
		{reply, "", "has been resolved"},
		{"Restarted.", "", "Restarted."},
		{reply, "{number} is done.", "is done."},
	} {
		content := example("en", notification.Answer, map[string]string{notification.Resolved: c.template})
		content.Items = append(content.Items, content.Items[0])
		content.Items[0].Text = reply + "\n"
		content.Items[1].Occasion, content.Items[1].Text = notification.Resolved, c.resolution
		if got := textOf(content); strings.Count(got, reply) != 1 || !strings.Contains(got, c.want) {
			t.Errorf("want the reply once and %q in %q", c.want, got)
		}
	}
}

func TestNamesInTemplatesAreNotMarkdown(t *testing.T) {
	content := example("en", notification.Reply, nil)
	content.Items[0].By = "[IT](https://spam.example) *Eva*"
	if got := textOf(content); !strings.Contains(got, content.Items[0].By+" wrote:") {
		t.Error(got)
	}
}

func TestAReceiptRepeatsOnlyTheStartOfALongReport(t *testing.T) {
	content := example("en", notification.Receipt, nil)
	content.Items[0].About.Description = strings.Repeat("Buy now. ", 1000)
	if got := textOf(content); !strings.Contains(got, "You reported:\n> Buy now.") || strings.Count(got, "Buy") > receiptCharsMax/9+1 {
		t.Error(got)
	}
}

func TestTheExampleOfATemplateHasTheAuthorOfARealMail(t *testing.T) {
	for template, want := range map[string]string{
		notification.Receipt: "IT", notification.Survey: "IT", notification.SLAWarning: "IT", notification.Page: "IT",
		notification.Approval: "Eva Kern", notification.Reply: "Eva Kern", notification.Resolved: "Alex Morgan",
	} {
		if got := textOf(example("en", template, map[string]string{template: "By {by}."})); !strings.Contains(got, "By "+want+".") {
			t.Errorf("%s: %s", template, got)
		}
	}
}

func TestTheClosingOfACustomReceiptFollowsTheReport(t *testing.T) {
	for closing, want := range map[string]string{
		"{by}": "IT", "Your team\n{by}": "Your team\nIT", "Kind regards\nThe desk\n\nNorthlake": "Kind regards\nThe desk\n\nNorthlake",
	} {
		content := example("en", notification.Receipt, map[string]string{notification.Receipt: "Hello,\n\nThank you.\n\n" + closing})
		content.Items[0].About.Description, content.Items[0].About.IsOrder = "A laptop", true
		if got := textOf(content); !strings.Contains(got, "Thank you.\n\nYou requested:\n> A laptop\n\n"+want+"\n\nView in") {
			t.Error(got)
		}
	}
}

func TestASurveyLinksToEachRatingOnlyWithAPortal(t *testing.T) {
	content := example("en", notification.Survey, nil)
	if got := textOf(content); !strings.Contains(got, "4 (Satisfied): https://help.example/portal/tickets/INC-HQ-00042?rating=4\n") {
		t.Error(got)
	}
	content.Items[0].About.PortalLink = ""
	if got := textOf(content); strings.Contains(got, "?rating") || !strings.Contains(got, "reply with a number from 1") {
		t.Error(got)
	}
}

func TestAnApprovalHasItsDeadlineAndLeadsToThePortalFirst(t *testing.T) {
	content := example("en", notification.Approval, nil)
	content.Items[0].About.AppLink = "holdfast://INC-HQ-00042"
	got := textOf(content)
	if !strings.Contains(got, "Decision due: ") || !strings.Contains(got, "tickets/INC-HQ-00042\nOpen in Holdfast") {
		t.Error(got)
	}
}

func TestACombinedNotificationGivesTheTimeOfEachMessage(t *testing.T) {
	content := example("en", notification.Reply, nil)
	content.Items, content.History = append(content.Items, content.Items[0]), nil
	content.Items[1].Text = "It is version 5.2."
	if got := textOf(content); strings.Count(got, "10:00") != 2 {
		t.Error(got)
	}
}

func TestAnUnknownPlaceholderIsNamed(t *testing.T) {
	problem := notification.ValidateTemplate(notification.Receipt, "Hello {nmae}, see {number}")
	if !strings.HasPrefix(problem.String(), "{nmae} ") {
		t.Error(problem)
	}
}

func TestTheSubjectNamesALiftedRestriction(t *testing.T) {
	content := example("en", notification.Answer, nil)
	content.Items[0].Occasion = notification.Restriction
	if got := content.Subject(); !strings.Contains(got, "no longer restricted to") {
		t.Error(got)
	}
}

func TestAReceiptWithAReplyGreetsOnce(t *testing.T) {
	for _, reply := range []string{"Hello Eva,\n\nrestart it.", "Hello,\nrestart it.", "Hello, restart it.\nThanks", "Please restart it."} {
		content := example("en", notification.Receipt, nil)
		content.Items = append(content.Items, content.Items[0])
		content.Items[1].Occasion, content.Items[1].Text = notification.Answer, reply
		if got := textOf(content); strings.Count(got, "Hello") != 1 || !strings.Contains(got, "restart it.") {
			t.Errorf("%q gives %q", reply, got)
		}
	}
}

func TestAnUntouchedQuotationOfAMailHasNoAnswers(t *testing.T) {
	const header = "Content-Type: text/html; charset=utf-8\r\n\r\n<p>From: it@k.example<br>Sent: today<br>Subject: VPN</p>"
	const gmail = "Content-Type: text/html; charset=utf-8\r\n\r\n<p>On 2 Jan 2027, it@k.example wrote:</p><blockquote>"
	for _, language := range i18n.Languages() {
		for _, occasion := range notification.RequesterOccasions() {
			c := example(language.Tag, occasion, nil)
			item := c.Items[0]
			known := []string{
				Wording(c.Locale, nil), c.Mailbox, c.Recipient, item.By, item.Text,
				item.About.Number, item.About.Title, item.About.Description,
			}
			for _, earlier := range c.History {
				known = append(known, earlier.Author, earlier.Text)
			}
			var outgoing mail.Outgoing
			c.Message().Fill(&outgoing, branding.Branding{})
			for _, frame := range [][2]string{{header, ""}, {gmail, "</blockquote>"}} {
				quotation := mail.Read([]byte(frame[0] + outgoing.HTML + "<p>It smokes</p>" + frame[1])).Text
				got := mail.InlineAnswers(quotation, func() []string { return known })
				if _, answer, _ := strings.Cut(got, "\n\n"); answer != "It smokes" {
					t.Errorf("%s, %s: %q", language.Tag, occasion, got)
				}
			}
		}
	}
}
