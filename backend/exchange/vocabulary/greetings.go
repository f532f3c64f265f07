package vocabulary

import (
	"regexp"
	"strings"
)

const (
	salutations = `(hi|hello|hey|dear|greetings|good (morning|afternoon|evening|day)|to whom it may concern|hallo|guten (tag|morgen)|` +
		`sehr geehrte[rs]?|liebe[rs]?|bonjour|bonsoir|cher|chère)`
	addressees = `(there|all|everyone|team|support|desk|helpdesk|service|care|sirs?|madam|folks|guys|zusammen|herren|tous|client)`
	// A greeting ends with a word for the addressees or with a name, so that "Hi my printer jams," is more than one.
	greetingLine = salutations + `(( [\pL/-]+){0,4}[ /-]` + addressees + `|( (mrs?|ms|dr)\.)?(?-i: [\p{Lu}<\[][\pL>\]-]*){0,2}) *[,!:.\n]`
	pleasantry   = `(i )?(hope|trust) (this|you|all)[^.!,\n]{0,40}(well|health|spirits)[.!,\n]|` +
		`(` + salutations + ` )?(how are you|ça va) ?\?`
)

var greeting = regexp.MustCompile(`(?i)^(?:(?:` + greetingLine + `|` + pleasantry + `|subject:)(?:\\n|[\s\\!.])*)+`)

// AfterGreeting returns a message without the greetings with which it begins.
func AfterGreeting(text string) string {
	const searchedBytes = 250
	text = strings.TrimSpace(text)
	return text[len(greeting.FindString(text[:min(len(text), searchedBytes)])):]
}
