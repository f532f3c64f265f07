package mail

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/format/markdown"
)

var (
	// A gateway may have put a tag such as [EXTERNAL] before the prefix.
	forwardPrefix = regexp.MustCompile(
		`(?i)^(\[[\pL ]+\] *)?(fwd?|wg|tr|rv|enc|i|vb|vl|pd|doorst|továbbítás|[iİ]lt|пересл|转发|轉寄|転送) ?[:：]\s*`,
	)
	replyPrefix = regexp.MustCompile(`(?i)^(\[[\pL ]+\] *)?(re|aw|sv|r|res|odp|antw|ynt|vá|отв|回复|答复) ?[:：]`)
)

// Forward is a forwarded mail, split from the text of whoever forwarded it. All texts are Markdown.
type Forward struct {
	From     Address // has only a name, or nothing, if the client wrote no address
	Subject  string
	Remark   string // what the forwarder wrote above the original, and below it if the original is quoted
	Header   string // the lines that introduce the original
	Original string
	// Files are those known to come from the original's author: the files inside an attached original, or the pictures that a quoted
	// one shows. Any other file may be the forwarder's own.
	Files    []File
	attached *Mail // nil if the original is quoted in the text
}

// Forwarded returns the mail that this one forwards, or nil. That mail is either in the text or, if the subject has a prefix such as
// "Fwd:", the only attached mail, in MIME or Outlook's .msg format.
func (m *Mail) Forwarded() *Forward {
	if found := forwardIn(m.Subject, m.Text, m.Files); found != nil {
		return found
	}
	if !forwardPrefix.MatchString(m.Subject) {
		return nil
	}
	attached := slices.DeleteFunc(slices.Clone(m.Files), func(file File) bool {
		return file.Media != "message/rfc822" && !isMsg(file.Content)
	})
	if len(attached) != 1 {
		return nil
	}
	original, err := readMsg(attached[0].Content)
	if err != nil {
		original = Read(attached[0].Content)
	}
	return &Forward{
		From: original.From, Subject: original.Subject, Remark: m.Text, Original: original.Text, Files: original.Files, attached: original,
	}
}

// Inner unwraps a mail that was forwarded twice. If the forwarded mail is itself a forward, it returns that inner one, with the remarks
// of both forwarders joined. Otherwise it returns nil.
func (f *Forward) Inner() *Forward {
	inner := forwardIn(f.Subject, f.Original, f.Files)
	if f.attached != nil {
		inner = f.attached.Forwarded()
	}
	if inner == nil {
		return nil
	}
	if f.attached != nil { // the pictures of this remark stay inside the attached mail
		inner.Remark = inlinePicture.ReplaceAllString(inner.Remark, "")
	}
	inner.Remark = strings.TrimSpace(f.Remark + "\n\n" + f.Header + "\n\n" + inner.Remark)
	return inner
}

// forwardIn splits a mail's text into the forwarder's remark and the forwarded original, which gets those of files that it embeds. It
// returns nil if the text forwards nothing, or if it quotes an earlier mail as a reply does; the mail's subject helps to tell them apart.
func forwardIn(subject, text string, files []File) *Forward {
	lines := linesOf(text)
	for at := range lines {
		found, is := attributionAt(lines, at)
		// Replies quote in the same way, so the subject or the attribution has to tell the two apart.
		announced := forwardPrefix.MatchString(subject) && (found.header || found.from.Email != "")
		if !is || !announced && !found.forwarded && (!found.header || replyPrefix.MatchString(subject)) {
			if is && (found.header || found.from.Email != "") {
				return nil
			}
			continue
		}
		end, marked := found.extent(lines)
		original := slices.Clone(lines[found.end:end])
		if marked {
			for i := range original {
				original[i].source = unquote(original[i].source)
			}
		}
		forward := &Forward{
			From: found.from, Subject: cmp.Or(found.subject, forwardPrefix.ReplaceAllString(subject, "")),
			Remark: strings.TrimSpace(joinLines(lines[:at]) + "\n\n" + joinLines(lines[end:])),
			Header: joinLines(lines[at:found.end]), Original: joinLines(original),
		}
		forward.Files = slices.DeleteFunc(slices.Clone(files), func(file File) bool {
			return file.Placeholder == "" || !strings.Contains(forward.Original, file.Placeholder)
		})
		return forward
	}
	return nil
}

var quoteMark = regexp.MustCompile(`^(> ?| {1,4})`)

// unquote removes one level of quoting from a line.
func unquote(source string) string {
	if strings.HasPrefix(source, ">") { // a blockquote of an HTML mail
		return quoteMark.ReplaceAllString(source, "")
	}
	return markdown.Escape(quoteMark.ReplaceAllString(markdown.Unescape(source), ""))
}
