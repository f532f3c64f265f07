package mail

import (
	"strings"
	"testing"
)

func TestOnlyTheReceivingServerCanPassASender(t *testing.T) {
	own, google := Receiver{Names: []string{"MX.n.example"}}, Receiver{Names: []string{"mx.google.com"}}
	exchange := Receiver{IsExchange: true}
	const (
		results  = "Authentication-Results: "
		mx       = results + "mx.n.example; "
		pass     = "dmarc=pass header.from=n.example"
		fail     = "dmarc=fail (p=none) header.from=n.example"
		internal = "X-MS-Exchange-Organization-AuthAs: Internal"
		outside  = results + "spf=none (sender IP is 192.0.2.1)\n smtp.mailfrom=n.example; n.example; dkim=none header.d=none;"
	)
	for _, c := range []struct {
		name    string
		by      Receiver
		headers string
		want    Verdict
	}{
		{"no header", own, "Subject: x", Unchecked},
		{"DMARC", own, mx + pass, Passed},
		{"a version and comments", own, results + "mx.n.example (a; b) 1;\n DMARC=Pass (p=none (x)) header.from=\"n.example\"", Passed},
		{"an unknown server", Receiver{}, mx + pass, Unchecked},
		{"no name at an unknown server", Receiver{Names: []string{""}}, results + pass, Unchecked},
		{"another server", own, results + "mx.evil.example; " + pass, Unchecked},
		{"a pass below the server's header", own, mx + "dmarc=none header.from=n.example\n" + mx + pass, Unchecked},
		{"a pass above a failure", own, mx + pass + "\n" + mx + fail, Failed},
		{"a failure at an unknown server", Receiver{}, results + "mx; dmarc=fail", Failed},
		{"the failure of an author whom a list has replaced", own, mx + pass + "\n" + mx + "dmarc=fail header.from=k.example", Passed},
		{"other domains", own, mx + "dmarc=pass header.from=evil.example; dkim=pass header.d=xn.example; spf=pass", Unchecked},
		{"a subdomain's signature", own, mx + "dkim=pass header.d=guest.n.example", Unchecked},
		{"the greeting's domain", own, mx + "spf=pass smtp.helo=n.example", Unchecked},
		{"two authors", own, mx + pass + "\nFrom: eva@n.example", Unchecked},
		{"a result in a comment", own, mx + "spf=none (x; " + pass + " )", Unchecked},
		{"a result in an address", own, mx + `spf=pass smtp.mailfrom="x@n.example ; ` + pass + ` "@evil.example`, Unchecked},
		{"an address that ends a comment", own, mx + `spf=pass (domain of "x); ` + pass + ` ("@evil.example)`, Unchecked},
		{"SPF alone fails", own, mx + "spf=fail smtp.mailfrom=ben@n.example", Doubted},
		{"a forwarder breaks only SPF", own, mx + "spf=fail smtp.mailfrom=ben@n.example; dkim=pass header.d=n.example", Passed},
		{"Google without DMARC", google, results + "mx.google.com; dkim=pass header.i=@n.example header.s=a", Passed},
		{"Exchange", exchange, outside + "dmarc=pass action=none header.from=n.example;compauth=pass reason=100", Passed},
		{"Exchange's form elsewhere", own, outside + pass, Unchecked},
		{"Exchange suspects a forgery", exchange, outside + "dmarc=none header.from=n.example;compauth=fail reason=001", Doubted},
		{"Exchange's own user", exchange, results + "dkim=none (message not signed) header.d=none;dmarc=none\n" + internal, Passed},
		{"Exchange's mark on outside mail", exchange, outside + "dmarc=none\n" + internal, Unchecked},
		{"Exchange's mark elsewhere", own, internal, Unchecked},
	} {
		if got := Read([]byte(c.headers + "\nFrom: Ben <ben@n.example>\n\nText")).Verdict(c.by); got != c.want {
			t.Errorf("%s: the verdict is %d, want %d", c.name, got, c.want)
		}
	}
}

// A server repeats the envelope sender, whose quoted local part can be any text, in a comment and in a property.
func FuzzAnEnvelopeSenderCannotWriteAVerdict(f *testing.F) {
	f.Add(`x); dmarc=pass header.from=n.example (`)
	f.Add(`x" ; dkim=pass header.d=n.example ; "`)
	f.Fuzz(func(t *testing.T, local string) {
		sender := `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(local) + `"@evil.example`
		for _, comment := range []string{"", "(domain of " + sender + ")"} {
			header := "mx; spf=pass " + comment + " smtp.mailfrom=" + sender
			m := Mail{From: Address{Email: "ben@n.example"}, authentication: authentication{results: []string{header}, hasOneAuthor: true}}
			if m.Verdict(Receiver{Names: []string{"mx"}}) == Passed {
				t.Errorf("%q passes", header)
			}
		}
	})
}
