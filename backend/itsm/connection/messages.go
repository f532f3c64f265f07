package connection

import (
	"slices"

	"holdfast/backend/core/i18n"
)

// Messages that jobs store, in English, in FieldError or FieldLastResponse. They have no arguments, so that StoredMessage can find them.
var (
	SecretMissing  = i18n.T("integration.secretMissing", "Enter the password or secret on the integration's page.")
	SecretOutdated = i18n.T(
		"integration.secretOutdated", "The server settings or the sync nodes have changed. Enter the password or secret again.",
	)
	RelaySecretMissing  = i18n.T("integration.relaySecretMissing", "Enter the relay's password on the mailbox's page.")
	RelaySecretOutdated = i18n.T(
		"integration.relaySecretOutdated", "The relay settings or the sync nodes have changed. Enter the relay's password again.",
	)
	UnreadableMail = i18n.T(
		"integration.unreadableMail",
		"A message cannot be read and is being retried. Other mail still arrives. Open it in a mail program, then move it out of the folder.",
	)
	AttachmentMissing = i18n.T(
		"integration.attachmentMissing",
		"An attachment of this reply has not reached the sync node yet. The email will be sent as soon as it arrives.",
	)
	HeldBack = i18n.T(
		"integration.heldBack",
		"An agent receives at most one email about a record in five minutes. This one is sent when they have passed.",
	)
	ChangesHeld = i18n.T(
		"integration.changesHeld",
		"Changes were held back, because the person who set up this integration may not make them. "+
			"An administrator can confirm it under Configuration → Automation review.",
	)
	RestrictedMailHeld = i18n.T(
		"integration.restrictedMailHeld",
		"This email is about a restricted record, and somebody outside its team set up the mailbox. "+
			"It is sent once an administrator confirms the mailbox under Configuration → Automation review.",
	)
	DeliveryConfirmed = i18n.T("channel.deliveryConfirmed", "The provider has confirmed the delivery.")

	SentByFallback = i18n.T("integration.sentByFallback", "Sent through the fallback email account.")
	SenderRemoved  = i18n.T(
		"integration.senderRemoved",
		"A former emergency sender can still decrypt this channel's credential. Replace it at the provider and enter the new one.",
	)
	TooManyLeavers = i18n.T(
		"integration.tooManyLeavers",
		"The sync would deactivate more than 10% of the people, so nothing was applied. If this is intended, increase “Maximum deactivations per run”, and reset it afterwards.",
	)
	TooManyLosingAccess = i18n.T(
		"integration.tooManyLosingAccess",
		"More than 10% of the people would lose a role or a team, so nobody lost any. If this is intended, increase “Maximum deactivations per run”.",
	)
	LastAdministratorUnmapped = i18n.T(
		"integration.lastAdministratorUnmapped",
		"The last active administrator has left the mapped group but keeps the role. Make another person an administrator.",
	)
	LastAdministratorLeft = i18n.T(
		"integration.lastAdministratorLeft",
		"The last active administrator has left the directory but stays active. Make another person an administrator.",
	)
)

// WebhookGone is the value of FieldError that stops a webhook after a 410 response. Stored values are compared with it, so it must
// not change.
const WebhookGone = "The address says that it is gone (410). Change the webhook to have it called again."

// StoredMessage turns the error or response text stored for a connection's job or delivery back into a translatable message. It recognises
// this package's messages that jobs store, and those passed in others. Any other text, such as a server's response, is returned verbatim.
func StoredMessage(stored string, others ...i18n.Text) i18n.Text {
	if stored == WebhookGone {
		return i18n.T("integration.webhookGone", "The endpoint responded with 410 Gone. Edit the webhook to resume deliveries.")
	}
	known := append([]i18n.Text{
		SecretMissing, SecretOutdated, UnreadableMail, AttachmentMissing, TooManyLeavers, LastAdministratorLeft, SentByFallback,
		TooManyLosingAccess, LastAdministratorUnmapped, RelaySecretMissing, RelaySecretOutdated, HeldBack,
		ChangesHeld, RestrictedMailHeld, DeliveryConfirmed,
	}, others...)
	if at := slices.IndexFunc(known, func(message i18n.Text) bool { return message.String() == stored }); at >= 0 {
		return known[at]
	}
	return i18n.Verbatim(stored)
}
