package channelstest

import (
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"holdfast/backend/itsm/paging/channel"
)

var (
	slackMention      = regexp.MustCompile(`<@(\w+)>`)
	slackLink         = regexp.MustCompile(`<([^\n<|>]+)\|([^\n>]+)>`)
	cardFunction      = regexp.MustCompile(`\{\{(DATE|TIME)\(.*?\)\}\}|<at>.*?</at>`)
	markdownLink      = regexp.MustCompile(`\]\((\S+)\)`)
	mattermostMention = regexp.MustCompile(`@([a-z0-9._-]+)`)
)

// firstGroup returns what the pattern's first group matches in text, or "".
func firstGroup(pattern *regexp.Regexp, text string) string {
	if match := pattern.FindStringSubmatch(text); match != nil {
		return match[1]
	}
	return ""
}

// startChat starts a fake incoming webhook of Slack, Teams or Mattermost until the test ends, and sets s.Credential to its URL.
func (s *StandIn) startChat(t testing.TB) {
	const path = "/hooks/stand-in-webhook-token"
	post := map[channel.Type]handler{channel.Slack: s.postSlack, channel.Teams: s.postTeams, channel.Mattermost: s.postMattermost}
	s.Credential = s.serve(t, map[string]handler{"POST " + path: post[s.Config.Type]}) + path
}

// postSlack handles a post to the fake Slack webhook. It records the message, or answers 400 unless it has at most 50 header and section
// blocks within Slack's length limits.
func (s *StandIn) postSlack(r *http.Request) (int, string) {
	var post struct {
		Text   string
		Blocks []struct {
			Type string
			Text struct{ Type, Text string }
		}
	}
	if json.NewDecoder(r.Body).Decode(&post) != nil || post.Text == "" && len(post.Blocks) == 0 {
		return http.StatusBadRequest, "invalid_payload"
	}
	// Slack reads what is between angle brackets in the top-level text, too.
	m := Message{Markup: strings.Join(regexp.MustCompile(`<.*?>`).FindAllString(post.Text, -1), " ")}
	for _, block := range post.Blocks {
		length, isPlain := utf8.RuneCountInString(block.Text.Text), block.Text.Type == "plain_text"
		if length == 0 || length > map[string]int{"header": 150, "section": 3000}[block.Type] || block.Type == "header" && !isPlain ||
			len(post.Blocks) > 50 {
			return http.StatusBadRequest, "invalid_blocks"
		}
		if isPlain {
			m.Text += block.Text.Text + "\n"
		} else {
			m.Markup += block.Text.Text
		}
	}
	m.To, m.Link = firstGroup(slackMention, m.Markup), firstGroup(slackLink, m.Markup)
	s.accept(m)
	return http.StatusOK, "ok"
}

// postTeams handles a post to the fake Teams webhook and records its Adaptive Card. It answers 400 to anything but one valid card and, like
// Teams, reports a request above 28 KB in the body of a 200.
func (s *StandIn) postTeams(r *http.Request) (int, string) {
	var post struct {
		Type        string
		Attachments []struct {
			ContentType string
			Content     struct {
				Type, Version string
				Body          []struct {
					Type, Text string
					Inlines    []struct{ Type, Text string }
				}
				Actions []struct{ Type, URL string }
				MSTeams struct {
					Entities []struct {
						Text      string
						Mentioned struct{ ID string }
					}
				}
			}
		}
	}
	if r.ContentLength > 28000 {
		return http.StatusOK, "Webhook message delivery failed with error: Microsoft Teams endpoint returned HTTP error 413"
	}
	if json.NewDecoder(r.Body).Decode(&post) != nil || post.Type != "message" || len(post.Attachments) != 1 ||
		post.Attachments[0].ContentType != "application/vnd.microsoft.card.adaptive" || post.Attachments[0].Content.Type != "AdaptiveCard" {
		return http.StatusBadRequest, "Bad payload received by generic incoming webhook."
	}
	var m Message
	card := post.Attachments[0].Content
	isValid := card.Version != "" && card.Body != nil // by the schema of Adaptive Cards 1.2, for the elements that pages use
	for _, element := range card.Body {
		isValid = isValid &&
			(element.Type == "TextBlock" && element.Text != "" || element.Type == "RichTextBlock" && element.Inlines != nil)
		m.Markup += element.Text
		for _, run := range element.Inlines {
			isValid = isValid && run.Type == "TextRun" && run.Text != ""
			m.Text, m.Markup = m.Text+run.Text+"\n", m.Markup+cardFunction.FindString(run.Text)
		}
	}
	for _, entity := range card.MSTeams.Entities {
		if m.To = entity.Mentioned.ID; !strings.Contains(m.Markup, entity.Text) {
			return http.StatusBadRequest, "The mention entity has no matching text."
		}
	}
	for _, action := range card.Actions {
		m.Link, isValid = action.URL, isValid && action.Type == "Action.OpenUrl" && action.URL != ""
	}
	if !isValid {
		return http.StatusBadRequest, "The card does not match its schema."
	}
	s.accept(m)
	return http.StatusAccepted, ""
}

// postMattermost handles a post to the fake Mattermost webhook and records the message, or answers 400 if it has no text. Like the real
// server, it rewrites Slack's markup even in code, and treats as Markdown everything outside a code block or after 4,000 characters.
func (s *StandIn) postMattermost(r *http.Request) (int, string) {
	var post struct{ Text string }
	if json.NewDecoder(r.Body).Decode(&post) != nil || post.Text == "" {
		return http.StatusBadRequest, `{"id":"web.incoming_webhook.text.app_error","status_code":400}`
	}
	text := strings.NewReplacer("<!channel>", "@channel", "<!here>", "@here", "<!all>", "@all").Replace(post.Text)
	runes := []rune(slackLink.ReplaceAllString(text, "[$2]($1)"))
	first := min(len(runes), 4000)
	m, inCode := Message{Markup: string(runes[first:])}, false
	for line := range strings.Lines(string(runes[:first])) {
		switch {
		case strings.HasPrefix(strings.TrimSpace(line), "```"):
			inCode = !inCode
		case inCode:
			m.Text += line
		default:
			m.Markup += line
		}
	}
	m.To, m.Link = firstGroup(mattermostMention, m.Markup), firstGroup(markdownLink, m.Markup)
	s.accept(m)
	return http.StatusOK, "ok"
}
