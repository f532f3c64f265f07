package scanner

import (
	"errors"
	"slices"
	"strings"

	"github.com/gosnmp/gosnmp"

	"holdfast/backend/itsm/discovery/mib"
)

const (
	valuesPerResponse = 40   // usually fits one unfragmented datagram
	rowsMax           = 2048 // of one column, so that a faulty agent cannot keep a scan busy
	valueBytesMax     = 512
)

var errRefused = errors.New("the agent refused to read a table")

// requester is the part of the SNMP client that reads values.
type requester interface {
	Get(oids []string) (*gosnmp.SnmpPacket, error)
	GetBulk(oids []string, nonRepeaters uint8, maxRepetitions uint32) (*gosnmp.SnmpPacket, error)
}

// get adds those of the objects that the agent has. Some agents fail a whole request for one object or for its size, so it is then halved.
func get(agent requester, oids []string, into mib.Values) error {
	response, err := agent.Get(oids)
	switch {
	case err != nil:
		return err
	case response.Error == gosnmp.NoError:
		for _, variable := range response.Variables {
			if oid, value, exists := decode(variable); exists && slices.Contains(oids, oid) {
				into[oid] = value
			}
		}
	case len(oids) > 1 && response.Error != gosnmp.AuthorizationError:
		if err := get(agent, oids[:len(oids)/2], into); err != nil {
			return err
		}
		return get(agent, oids[len(oids)/2:], into)
	}
	return nil
}

// cursor is how far a column has been read.
type cursor struct {
	column, last string
	rows         int
	ended        bool
}

// walk adds the rows of several columns, unless the first is empty. It reads them side by side, which takes a fraction of the requests that
// the library's walk of one column after another would charge to the rate limit.
func walk(agent requester, columns []string, into mib.Values) error {
	var open []*cursor
	for _, column := range columns {
		open = append(open, &cursor{column: column, last: column})
	}
	for first, budget := open[0], valuesPerResponse; len(open) > 0; {
		asked := open[:min(len(open), budget)]
		if first.rows == 0 {
			asked = open[:1]
		}
		// Most tables are absent or short, so the number of rows grows with those already read.
		err := advance(agent, asked, min(budget/len(asked), 1+2*asked[0].rows), into)
		switch {
		case errors.Is(err, errRefused) && first.rows == 0:
			return nil
		case errors.Is(err, errRefused) && budget > 1:
			budget /= 2
		case err != nil || first.rows == 0:
			return err
		}
		open = slices.DeleteFunc(open, func(c *cursor) bool { return c.ended })
	}
	return nil
}

// advance reads further rows of the columns in one request.
func advance(agent requester, cursors []*cursor, rows int, into mib.Values) error {
	var oids []string
	for _, c := range cursors {
		oids = append(oids, c.last)
	}
	response, err := agent.GetBulk(oids, 0, uint32(rows))
	if err != nil {
		return err
	}
	if response.Error != gosnmp.NoError || len(response.Variables) == 0 {
		return errRefused
	}
	for i, variable := range response.Variables {
		c := cursors[i%len(cursors)]
		oid, value, _ := decode(variable)
		_, repeats := into[oid]
		c.ended = c.ended || repeats || variable.Type == gosnmp.EndOfMibView || !strings.HasPrefix(oid, c.column+".") || c.rows == rowsMax
		if !c.ended {
			into[oid], c.last, c.rows = value, oid, c.rows+1
		}
	}
	return nil
}

// decode converts a variable to the form of mib.Values.
func decode(variable gosnmp.SnmpPDU) (oid, value string, exists bool) {
	switch typed := variable.Value.(type) {
	case nil:
	case []byte:
		value = string(typed[:min(len(typed), valueBytesMax)])
	case string:
		value = strings.TrimPrefix(typed, ".")
	default:
		value = gosnmp.ToBigInt(typed).String()
	}
	return strings.TrimPrefix(variable.Name, "."), value, variable.Value != nil
}
