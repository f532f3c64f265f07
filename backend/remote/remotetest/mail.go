package remotetest

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"

	"holdfast/backend/core/testinput"
	"holdfast/backend/format/mail"
)

const dovecotSettings = `
base_dir = $folder/run
state_dir = $folder/state
log_path = /dev/stderr
protocols = imap
listen = 127.0.0.1
ssl_cert = <$folder/certificate
ssl_key = <$folder/key
auth_mechanisms = plain xoauth2
auth_failure_delay = 0
mail_location = maildir:$folder/mail/box
mail_fsync = never
mail_max_userip_connections = 100
first_valid_uid = 1
default_internal_user = %[1]s
default_login_user = %[1]s
default_internal_group = %[2]s
passdb {
  driver = static
  args = password=$password nodelay=y
}
userdb {
  driver = static
  args = uid=%[1]s gid=%[2]s
}
service anvil {
  chroot =
  unix_listener anvil-auth-penalty {
    mode = 0
  }
}
service imap-login {
  chroot =
  inet_listener imap {
    port = $port
  }
  inet_listener imaps {
    port = 0
  }
}
`

// IMAP is a Dovecot server with a single mailbox that every user name opens.
type IMAP struct {
	*Server
	client *imapclient.Client
}

// StartIMAP starts a Dovecot server with additional settings, and returns it with a client that is signed in as "tester".
func StartIMAP(t testing.TB, settings ...string) *IMAP {
	testinput.RequirePrograms(t, "/usr/sbin/dovecot")
	s := newServer(t)
	owner, err := user.Current()
	if os.Getuid() == 0 { // Dovecot reads no mail as root
		owner, err = user.Lookup("nobody")
	}
	must(t, err)
	group, err := user.LookupGroupId(owner.Gid)
	must(t, err)
	must(t, errors.Join(os.Mkdir(s.folder+"/mail", 0o777), os.Chmod(s.folder+"/mail", 0o777)))
	s.writeCertificate(t)
	s.command = []string{
		"/usr/sbin/dovecot", "-F", "-c",
		s.write(t, "settings", strings.Join(settings, "\n")+fmt.Sprintf(dovecotSettings, owner.Username, group.Name)),
	}
	s.Start(t)
	client, err := imapclient.DialInsecure(s.Address, nil)
	must(t, err)
	t.Cleanup(func() { client.Close() })
	must(t, client.Login("tester", Password).Wait())
	return &IMAP{s, client}
}

// Deliver puts a mail into the inbox.
func (i *IMAP) Deliver(t testing.TB, raw string, flags ...imap.Flag) {
	appending := i.client.Append("INBOX", int64(len(raw)), &imap.AppendOptions{Flags: flags})
	_, err := io.WriteString(appending, raw)
	must(t, errors.Join(err, appending.Close()))
	_, err = appending.Wait()
	must(t, err)
}

// Unread counts the unread mails.
func (i *IMAP) Unread(t testing.TB) int {
	status, err := i.client.Status("INBOX", &imap.StatusOptions{NumUnseen: true}).Wait()
	must(t, err)
	return int(*status.NumUnseen)
}

const smtpProgram = `
import asyncio, base64, pathlib, ssl
from aiosmtpd.handlers import Mailbox
from aiosmtpd.smtp import SMTP, AuthResult

def scripted(command):
    file = pathlib.Path("$folder/response-" + command)
    return file.read_text() if file.exists() else ""

class Handler(Mailbox):
    async def handle_EHLO(self, server, session, envelope, name, responses):
        if name == "localhost":
            return ["421 4.7.0 Try again later, closing connection. (EHLO)"]
        session.host_name = name
        return responses

    async def handle_MAIL(self, server, session, envelope, address, options):
        if scripted("MAIL"):
            return scripted("MAIL")
        envelope.mail_from = address
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        return scripted("DATA") or await super().handle_DATA(server, session, envelope)

    async def handle_RCPT(self, server, session, envelope, address, options):
        if address.startswith("unknown@"):
            return "550 5.1.1 No such mailbox here"
        if response := scripted("RCPT") or scripted("RCPT-" + address):
            return response
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def auth_XOAUTH2(self, server, args):
        good = base64.b64decode(args[1]).endswith(b"\1auth=Bearer $password\1\1")
        if not good:
            await server.challenge_auth('{"status":"401","schemes":"bearer"}')
        return AuthResult(success=good, handled=False)

def check(server, session, envelope, mechanism, given):
    if scripted("AUTH"):
        return AuthResult(success=False, handled=False, message=scripted("AUTH"))
    return AuthResult(success=given.password == b"$password", handled=False)

tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
tls.load_cert_chain("$folder/certificate", "$folder/key")
handler, loop = Handler("$folder/mail"), asyncio.new_event_loop()
session = lambda: SMTP(handler, hostname="test", tls_context=tls, require_starttls=True, auth_required=True, authenticator=check)
loop.run_until_complete(loop.create_server(session, "127.0.0.1", $port))
loop.run_forever()
`

// SMTP is aiosmtpd. It asks for STARTTLS and a sign-in, and refuses EHLO localhost and addresses that begin with unknown@.
type SMTP struct{ *Server }

// StartSMTP starts a local SMTP server (Python's aiosmtpd) with a TLS certificate for a test.
func StartSMTP(t testing.TB) *SMTP {
	testinput.RequirePrograms(t, "/usr/bin/python3")
	s := newServer(t)
	s.writeCertificate(t)
	s.command = []string{"/usr/bin/python3", s.write(t, "server.py", smtpProgram)}
	s.Start(t)
	return &SMTP{s}
}

// Respond sets the response to AUTH, MAIL, RCPT or DATA from now on, or with "RCPT-" and an address to that recipient alone. An empty
// response restores the usual behaviour.
func (s *SMTP) Respond(t testing.TB, command, response string) {
	s.write(t, "response-"+command, response)
}

// Take returns and removes the mails that have arrived since the last call.
func (s *SMTP) Take(t testing.TB) (mails []*mail.Mail) {
	for _, raw := range s.TakeRaw(t) {
		mails = append(mails, mail.Read([]byte(raw)))
	}
	return mails
}

// arrivalNumber returns the counter in the name of a Maildir file. The time in the name is not padded, so the names sort wrongly.
func arrivalNumber(file string) (number int) {
	_, counter, _ := strings.Cut(filepath.Base(file), "Q")
	counter, _, _ = strings.Cut(counter, ".")
	number, _ = strconv.Atoi(counter)
	return number
}

// TakeRaw returns the mails that the server has received, in order and exactly as they were transmitted, and deletes them from the server.
func (s *SMTP) TakeRaw(t testing.TB) (mails []string) {
	files, err := filepath.Glob(s.folder + "/mail/new/*")
	must(t, err)
	slices.SortFunc(files, func(a, b string) int { return arrivalNumber(a) - arrivalNumber(b) })
	for _, file := range files {
		raw, err := os.ReadFile(file)
		must(t, errors.Join(err, os.Remove(file)))
		mails = append(mails, string(raw))
	}
	return mails
}
