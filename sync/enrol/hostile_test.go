package enrol_test

import (
	"bytes"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"os"
	"runtime"
	"testing"
	"time"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

// dialIssuer returns an unauthenticated connection to the issuer, with its welcome already read.
func dialIssuer(t *testing.T, o *testCluster) net.Conn {
	t.Helper()
	conn, err := tls.Dial("tcp", o.address, &tls.Config{InsecureSkipVerify: true, NextProtos: []string{enrol.Protocol}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	var length [4]byte
	if _, err := io.ReadFull(conn, length[:]); err != nil {
		t.Fatal(err)
	}
	if _, err := io.ReadFull(conn, make([]byte, binary.BigEndian.Uint32(length[:]))); err != nil {
		t.Fatal(err)
	}
	return conn
}

func TestAReleaseBeforeProvisionalCertificatesIsAskedToUpgrade(t *testing.T) {
	o := startTestCluster(t, nil)
	body, err := record.Encode(map[int]any{1: o.wall().UnixMilli(), 5: "Old laptop"})
	if err != nil {
		t.Fatal(err)
	}
	request, err := record.Encode(map[int]any{1: body})
	if err != nil {
		t.Fatal(err)
	}
	conn := dialIssuer(t, o)
	if _, err := conn.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(request))), request...)); err != nil {
		t.Fatal(err)
	}
	if response, _ := io.ReadAll(conn); !bytes.Contains(response, []byte("Update Holdfast on this device")) {
		t.Errorf("the response is %q", response)
	}
}

// waitClosed waits until the issuer has closed a connection.
func waitClosed(t *testing.T, conn net.Conn) {
	t.Helper()
	conn.SetReadDeadline(time.Now().Add(20 * time.Second))
	if _, err := io.Copy(io.Discard, conn); errors.Is(err, os.ErrDeadlineExceeded) {
		t.Error("the connection was left open")
	}
}

// A client that stalls during an enrolment, or sends byte by byte, is disconnected. Others can join meanwhile.
func TestASlowEnrolmentIsCutOff(t *testing.T) {
	o := startTestCluster(t, func(c *enrol.IssuerConfig) { c.Timeout = 300 * time.Millisecond })
	silent, slow := dialIssuer(t, o), dialIssuer(t, o)
	if _, err := slow.Write(binary.BigEndian.AppendUint32(nil, limit.EnrolmentBytesMax)); err != nil {
		t.Fatal(err)
	}
	dripping := make(chan struct{})
	go func() {
		defer close(dripping)
		drop := time.NewTicker(10 * time.Millisecond)
		defer drop.Stop()
		for range drop.C {
			if _, err := slow.Write([]byte{0}); err != nil {
				return // it was cut off
			}
		}
	}()
	waitClosed(t, silent)
	waitClosed(t, slow)
	slow.Close()
	<-dripping
}

// Announcing more than an enrolment's size limit ends the connection at once. Announcing less and not sending it costs no more than
// that size.
func TestAnEnrolmentThatLiesAboutItsSizeCostsLittle(t *testing.T) {
	o := startTestCluster(t, nil)
	const rounds = 50
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for round := range rounds {
		conn := dialIssuer(t, o)
		announced := uint32(limit.EnrolmentBytesMax)
		if round%2 == 0 {
			announced = 1<<32 - 1
		}
		if _, err := conn.Write(binary.BigEndian.AppendUint32(nil, announced)); err != nil {
			t.Fatal(err)
		}
		if round%2 != 0 {
			conn.(*tls.Conn).CloseWrite()
		}
		waitClosed(t, conn)
	}
	runtime.ReadMemStats(&after)
	if each := (after.TotalAlloc - before.TotalAlloc) / rounds; each > 4*limit.EnrolmentBytesMax {
		t.Errorf("each of them cost %d bytes", each)
	}
	if len(o.admitted) != 0 {
		t.Error("somebody was admitted")
	}
	if _, err := o.applicant(t).Join(t.Context(), o.invite(t, enrol.Desktop)); err != nil {
		t.Errorf("after them nobody can join: %v", err)
	}
}
