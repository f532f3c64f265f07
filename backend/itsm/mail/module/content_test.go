package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/itsm/mail/mailtest"
)

func TestATicketShowsTablesAndEmptyFilesAndSaysThatMailIsEncrypted(t *testing.T) {
	o := mailtest.NewMailSite(t)
	all := o.Receive(t,
		mailtest.Message("eva@k.example", "Subject: Secret", "-----BEGIN PGP MESSAGE-----\r\n\r\nx"),
		mailtest.Message("eva@k.example", "Subject: Starters\r\nContent-Type: multipart/mixed; boundary=b",
			"--b\r\nContent-Type: text/html\r\n\r\n<table><tr><th>Name<th>VPN<tr><td>Ute<td></table>\r\n"+
				"--b\r\nContent-Disposition: attachment; filename=empty.log\r\n\r\n\r\n--b--"),
	)
	for i, wanted := range [][]string{{"This email is encrypted.", "original.eml"}, {"<td>Ute</td>", "empty.log"}} {
		path := "/records/" + all[i].ID.String()
		apptest.AssertContains(t, o.App.Body(t, path)+o.App.Body(t, path+"/attachments"), wanted...)
	}
}
