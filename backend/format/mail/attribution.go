package mail

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/format/markdown"
)

const codeFence = "```"

// textLine is a line of a mail's Markdown.
type textLine struct {
	source   string
	plain    string // without escapes, quote marks and outer spaces
	quoted   bool
	indented bool
	code     bool // in a code block, where no line has a special meaning
}

var (
	mailLink   = regexp.MustCompile(`\[([^\]]*)\]\(mailto:([^)]*)\)`)
	decoration = strings.NewReplacer("\ufeff", "", "**", "")
)

// linesOf splits Markdown into lines and notes for each its plain text and whether it is quoted, indented or in a code block.
func linesOf(text string) (lines []textLine) {
	fence := ""
	for source := range strings.SplitSeq(text, "\n") {
		if fence != "" || strings.HasPrefix(source, codeFence) {
			lines = append(lines, textLine{source: source, plain: source, code: true})
			if fence == "" {
				fence = source
			} else if source == fence {
				fence = ""
			}
			continue
		}
		plain := decoration.Replace(markdown.Unescape(mailLink.ReplaceAllString(source, "$1 $2")))
		lines = append(lines, textLine{
			source: source, plain: strings.TrimSpace(strings.TrimLeft(plain, "> ")),
			quoted: strings.HasPrefix(plain, ">"), indented: strings.HasPrefix(plain, "    "),
		})
	}
	for at := 1; at < len(lines); at++ {
		if above := lines[at-1]; above.quoted && !lines[at].code && closesWhatIsOpen(above.plain, lines[at].plain) {
			lines[at].quoted = true
		}
	}
	return lines
}

// closesWhatIsOpen reports whether a line ends a quotation, bracket or link that the long line above it began. It is then the rest of that
// line, which was wrapped after it had been quoted.
func closesWhatIsOpen(above, line string) bool {
	const wrappedBytesMin = 60
	open := func(text, pair string) int { return strings.Count(text, pair[:1]) - strings.Count(text, pair[1:]) }
	return len(above) >= wrappedBytesMin && (strings.Count(above, `"`)%2 == 1 && strings.Count(line, `"`) == 1 && endsWithAny(line, `"`) ||
		open(above, "<>") > 0 && open(line, "<>") < 0 && endsWithAny(line, ">"))
}

// joinLines returns the original Markdown of the lines, without surrounding white space.
func joinLines(lines []textLine) string {
	var text strings.Builder
	for _, current := range lines {
		text.WriteString(current.source + "\n")
	}
	return strings.TrimSpace(text.String())
}

// nextText returns the index of the first line with text at or after an index, or len(lines).
func nextText(lines []textLine, at int) int {
	for at < len(lines) && lines[at].plain == "" {
		at++
	}
	return at
}

// What mail clients write above an earlier mail, in their languages.
const (
	fromLabels = `from|von|de|da|van|od|från|fra|feladó|lähettäjä|saatja|kimden|nadawca|de la|šalje|от|отправитель|від|від кого|από|` +
		`mittente|expéditeur|absender|remitente|remetente|afzender|avsändare|avsender|afsender|odesílatel|` +
		`发件人|寄件者|差出人|送信元|보낸 ?사람`
	subjectLabels = `subject|betreff|objet|sujet|asunto|assunto|oggetto|onderwerp|ämne|emne|aihe|teema|tárgy|temat|předmět|predmet|konu|` +
		`subiect|naslov|тема|θέμα|主题|主旨|件名|제목`
	forwardWords = `forward|weitergeleitet|transféré|réexpédié|reenviad|encaminhad|inoltrat|doorgestuurd|vidarebefordr|videresend|` +
		`edelleenlähet|välitet|továbbított|przekaz|přepos|prepos|iletilen|redirecționat|proslijeđ|переадрес|перенаправ|пересыл|пересил|` +
		`переслан|转发|転送|message transmis|[iİ]letilmiş|mesaj redirec|edastatud|전달`
	originalWords = `original message|ursprüngliche nachricht|original-?nachricht|message d.origine|mensaje original|messaggio originale|` +
		`mensagem original|oorspronkelijk bericht|origineel bericht|op(p)?rinn?delig (besked|meddelelse|melding)|ursprungligt meddelande|` +
		`alkuperäinen viesti|wiadomość oryginalna|oryginalna wiadomość|původní (zpráva|e-mail)|` +
		`eredeti üzenet|исходное сообщение|` +
		`reply message|原始邮件|元のメッセージ|원본 메[시일]`
	dateLabels = `date|sent|datum|gesendet|envoyé|message du|fecha|data|dato`
	wroteWords = `wrote|schrieb|écrit|escribió|escreveu|scritto|schreef|skrev|kirjoitti|napisał|napsal|napísal|írta|yazdı|писал|пишет|` +
		`έγραψε|a scris|写道|寫道|書きました|작성`
)

var (
	headerField  = regexp.MustCompile(`^\*?(\pL[\pL() -]{0,24}?)[\s\pZ]*[:：]\*?[\s\pZ]*(.*)`)
	fromLabel    = regexp.MustCompile(`(?i)^(` + fromLabels + `)$`)
	dateLabel    = regexp.MustCompile(`(?i)^(` + dateLabels + `)$`)
	subjectLabel = regexp.MustCompile(`(?i)^(` + subjectLabels + `)$`)
	// A separator may have the whole header on its line, as Yahoo writes it.
	separator   = regexp.MustCompile(`^(?:[-_=]{3,}$|-{2,} ?([^-]+?) ?-{2,}\s*(.*))`)
	forwardWord = regexp.MustCompile(`(?i)` + forwardWords)
	earlierMail = regexp.MustCompile(`(?i)` + forwardWords + `|` + originalWords)
	wroteWord   = regexp.MustCompile(`(?i)` + wroteWords)
	datePattern = regexp.MustCompile(`\b(20\d\d|\d?\d:\d\d|\d?\d[./]\d?\d[./]\d\d)\b`)
	dateOpening = regexp.MustCompile(`^(On|Am|Le|El|Il|Op|Em|Den|Dne|Dnia|W dniu) `)
	youWrote    = regexp.MustCompile(`(?i)\b(you wrote|schrieben Sie|schriebst du|vous avez écrit) ?:$`)
	quotedName  = regexp.MustCompile(`["«„“]([^"«»„“”]+)["»“”]`)
	nameAtEnd   = regexp.MustCompile(`(\p{Lu}[\pL'.-]*\p{Ll}[\pL.]* ?)+$`)
)

// attribution is what a mail client puts above an earlier mail: a block of header fields, or a sentence such as "On Monday, Eva wrote:".
type attribution struct {
	start, end int // lines
	from       Address
	subject    string
	header     bool // it is a block of fields or a separator, not a sentence
	toReader   bool // it says "you wrote", so what follows is not the sender's own
	forwarded  bool // it says that the mail is forwarded
}

// attributionAt recognises an attribution that starts at the given line. An attribution introduces a quoted or forwarded mail: a
// sentence such as "On Monday, Jane wrote:", or a block of header fields.
func attributionAt(lines []textLine, at int) (attribution, bool) {
	if lines[at].plain == "" || lines[at].code {
		return attribution{}, false
	}
	found := attribution{start: at, end: at + 1, header: true}
	first := lines[at].plain
	parts := separator.FindStringSubmatch(first)
	appleIntro := strings.HasSuffix(first, ":") && len(strings.Fields(first)) <= 5 && forwardWord.MatchString(first)
	if parts == nil && !appleIntro {
		if found.readFields(lines, at, false) {
			return found, true
		}
		return sentenceAt(lines, at)
	}
	found.forwarded = appleIntro || forwardWord.MatchString(parts[1])
	switch {
	case parts != nil && parts[2] != "":
		label, sender, _ := strings.Cut(parts[2], ":")
		sender, _, _ = strings.Cut(sender, ">")
		found.from = senderIn(sender)
		return found, found.from.Email != "" && (earlierMail.MatchString(parts[1]) || fromLabel.MatchString(strings.TrimSpace(label)))
	case found.readFields(lines, nextText(lines, at+1), true):
		return found, true
	case parts != nil && earlierMail.MatchString(parts[1]):
		return found, true
	}
	return sentenceAt(lines, at)
}

// readFields reports whether a block of header fields starts at lines[at], and if so stores its end, sender and subject in a. separated
// means that a line such as "-----Original Message-----" precedes it; two fields then suffice, and their labels may be in any language.
func (a *attribution) readFields(lines []textLine, at int, separated bool) bool {
	const linesMax = 40
	var sender, firstValue, subject string
	fields, hasSubject, end := 0, false, at
	for ; end < min(len(lines), at+linesMax) && !lines[end].code; end++ {
		field := headerField.FindStringSubmatch(lines[end].plain)
		if fields > 0 && continuesAddresses(lines[end-1].plain, lines[end].plain, field != nil) {
			if sender != "" && !strings.Contains(sender, "@") && strings.HasSuffix(lines[end-1].plain, sender) {
				sender += " " + lines[end].plain
			}
			continue
		}
		if field == nil {
			break
		}
		switch fields++; {
		case fromLabel.MatchString(field[1]) && sender == "":
			sender = field[2]
		case subjectLabel.MatchString(field[1]):
			subject, hasSubject = field[2], true
		case fields == 1 && !separated && !dateLabel.MatchString(field[1]):
			return false
		case fields == 1:
			firstValue = field[2]
		}
	}
	from := senderIn(cmp.Or(sender, firstValue))
	if fields < 2 || fields < 3 && !separated || from.Email == "" && (sender == "" || !hasSubject) {
		return false
	}
	if from.Email == "" { // Outlook leaves out the address of a colleague.
		from.Name = singleLine(strings.Trim(sender, ` "'*`))
	}
	a.end, a.from, a.subject = end, from, singleLine(subject)
	return true
}

// continuesAddresses reports whether a line is the rest of the address field above it. hasLabel means that it starts like a field.
func continuesAddresses(above, line string, hasLabel bool) bool {
	return strings.Contains(line, "@") && (strings.HasPrefix(line, "mailto:") ||
		!hasLabel && (endsWithAny(above, ",;<[") || strings.HasSuffix(above, "mailto:") || strings.ContainsAny(line[:1], "<[")))
}

// sentenceAt recognises a sentence that introduces a quoted mail, such as "On 3 May 2026, Jane wrote:", starting at lines[at]. It returns
// the sentence's line range and any sender address. The mail client may have wrapped it over up to three lines.
func sentenceAt(lines []textLine, at int) (attribution, bool) {
	text, end := strings.ReplaceAll(lines[at].plain, "：", ":"), at+1
	dated := datePattern.MatchString(text)
	if !dated && !(dateOpening.MatchString(text) && strings.ContainsAny(text, "0123456789")) {
		return attribution{}, false
	}
	for ; end < min(len(lines), at+3) && !endsWithAny(text, ":-") && !strings.HasSuffix(text, "> wrote") && lines[end].plain != ""; end++ {
		inAddress := endsWithAny(text, "<(") || strings.Count(text, "<") > strings.Count(text, ">") ||
			strings.HasPrefix(lines[end].plain, "<")
		beforeVerb := endsWithAny(text, ">") && len(strings.Fields(lines[end].plain)) <= 2 && wroteWord.MatchString(lines[end].plain)
		if !dateOpening.MatchString(text) && !inAddress && !beforeVerb {
			break
		}
		text += " " + lines[end].plain
	}
	found := attribution{start: at, end: end, toReader: dateOpening.MatchString(text) && youWrote.MatchString(text)}
	if address := emailPattern.FindStringIndex(text); address != nil {
		before := strings.TrimRight(text[:address[0]], " <([")
		name := nameAtEnd.FindString(before)
		if quoted := quotedName.FindStringSubmatch(before); quoted != nil {
			name = quoted[1]
		}
		found.from = Address{singleLine(name), strings.ToLower(text[address[0]:address[1]])}
	}
	ends, wrote := strings.HasSuffix(text, ":") || strings.HasSuffix(text, "--"), wroteWord.MatchString(text)
	if !dated { // a day without a year or time is weaker evidence
		return found, ends && wrote && found.from.Email != ""
	}
	return found, ends && (found.from.Email != "" || wrote) || found.from.Email != "" && strings.HasSuffix(text, "> wrote")
}

// senderIn returns the name and address in "Doe, John <john@k.example>" or Outlook's "John Doe [mailto:john@k.example]". It returns the
// zero value if the text has no address.
func senderIn(text string) Address {
	address := emailPattern.FindStringIndex(text)
	if address == nil {
		return Address{}
	}
	name := strings.TrimSuffix(text[:address[0]], "mailto:")
	return Address{singleLine(strings.Trim(name, ` "'*<[(`)), strings.ToLower(text[address[0]:address[1]])}
}

// endsWithAny reports whether the last byte of text is one of chars.
func endsWithAny(text, chars string) bool {
	return text != "" && strings.Contains(chars, text[len(text)-1:])
}

// extent returns the index of the line after the earlier mail that the attribution introduces. If that mail's lines are not marked by
// ">" or by indentation, marked is false and the mail runs to the end of the text.
func (a attribution) extent(lines []textLine) (end int, marked bool) {
	first := nextText(lines, a.end)
	if first == len(lines) || !lines[first].quoted && (a.header || !lines[first].indented) {
		return len(lines), false
	}
	length := slices.IndexFunc(lines[first:], func(current textLine) bool {
		return current.plain != "" && !current.quoted && (lines[first].quoted || !current.indented)
	})
	if length < 0 {
		return len(lines), true
	}
	return first + length, true
}
