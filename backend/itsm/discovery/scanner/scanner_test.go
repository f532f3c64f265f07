package scanner

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/gosnmp/gosnmp"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/discovery"
	"holdfast/backend/itsm/discovery/discoverytest"
	"holdfast/backend/itsm/discovery/mib"
)

func newScanner(t *testing.T, scope discovery.Scope, credentials ...discovery.SNMPCredential) *Scanner {
	t.Helper()
	s, err := New(discovery.Range{
		Scope: scope, Name: "Office", Site: "LYO", Node: record.ID{1}, Rate: 1000, Credentials: "set",
		ReverseDNS: true, DNSServer: discoverytest.StartDNS(t),
	}, credentials)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestCredentialsAgainstNetSNMP(t *testing.T) {
	scope, user := discoverytest.StartSNMPD(t), discoverytest.User
	name, password, privacy, level, community := user, user, user, user, discoverytest.Community
	name.User, password.AuthPassword, privacy.PrivPassword = "nobody", "mistyped", "mistyped"
	level.PrivProtocol, community.Community = "", "mistyped"
	var running sync.WaitGroup // wrong credentials wait for their timeouts together
	for want, cases := range map[string][][]discovery.SNMPCredential{
		"files-1 computer " + discoverytest.HostName: {{discoverytest.Community}, {user}, {password, user}},
		"netscan.rejectedCount":                      {{name}, {password}, {privacy}, {level}},
		"netscan.noSNMP":                             {{community}},
	} {
		for _, credentials := range cases {
			s := newScanner(t, scope, credentials...)
			running.Go(func() {
				got := ""
				for _, d := range s.Run(t.Context()) {
					got = d.Name + " " + d.Type + " " + d.DNSName + string(d.Problem)
				}
				progress := s.Progress()
				if progress.Status = discovery.Completed; len(progress.Warnings()) > 0 {
					got = progress.Warnings()[0].ID()
				}
				if got != want {
					t.Errorf("%+v: got %q, want %q", credentials, got, want)
				}
			})
		}
	}
	running.Wait()
}

func TestEveryRequestWaitsForItsTurn(t *testing.T) {
	s := newScanner(t, discoverytest.StartSNMPD(t), discoverytest.Community)
	ctx, cancel := context.WithCancel(t.Context())
	turns := make(chan time.Time)
	s.turns = turns
	go func() {
		for range 3 {
			turns <- time.Time{}
		}
		cancel()
	}()
	if d := s.query(ctx, s.addresses[0], 1); d.Problem != discovery.Incomplete {
		t.Errorf("three requests have read %+v", d)
	}
}

// faultyAgent answers with the row that next returns, and refuses to send more than two values.
type faultyAgent struct {
	requester
	next func() int
}

func (a faultyAgent) GetBulk(_ []string, _ uint8, rows uint32) (*gosnmp.SnmpPacket, error) {
	if rows > 2 {
		return &gosnmp.SnmpPacket{Error: gosnmp.TooBig}, nil
	}
	return &gosnmp.SnmpPacket{Variables: []gosnmp.SnmpPDU{{Name: fmt.Sprint(".1.3.", a.next()), Value: 1}}}, nil
}

func TestWalkEndsOnACircularOrEndlessTable(t *testing.T) {
	for period, want := range map[int]int{5: 5, 1 << 30: rowsMax} {
		n, values := 0, mib.Values{}
		err := walk(faultyAgent{next: func() int { n++; return n % period }}, []string{"1.3"}, values)
		if err != nil || len(values) != want {
			t.Errorf("got %d rows and the error %v, want %d rows", len(values), err, want)
		}
	}
}
