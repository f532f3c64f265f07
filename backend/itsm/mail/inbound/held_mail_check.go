package inbound

import (
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/site"
)

// heldMailNotice is how long a held mail is pointed out. A forgery is never released, so the notice must end by itself.
const heldMailNotice = 7 * 24 * time.Hour

// HeldMailChecks points out recent mail of known people that failed the sender check. It is either honest or an impersonation.
func HeldMailChecks(r *site.ReadContext) []site.Check {
	count := 0
	for _, held := range MailWithOutcome(r.Cache, mailmodel.HeldAsSpam) {
		sender := held.Text(mailmodel.FieldSender)
		if held.Shown(mailmodel.FieldSenderFailed).AsFlag() && r.Now().Sub(held.Created.When().Time()) < heldMailNotice &&
			len(r.Cache.EverNamed(identity.Person, sender)) > 0 &&
			len(blocksOf(r.Cache, held.Ref(connection.FieldConnection), sender)) == 0 {
			count++
		}
	}
	if count == 0 {
		return nil
	}
	return []site.Check{{Name: "held_mail", Count: count, Sentence: i18n.T(
		"integration.checkHeldMail",
		"Emails from known people that failed the sender check in the last seven days: {{.count}}. Release the genuine ones under Spam.",
		"count", count,
	)}}
}
