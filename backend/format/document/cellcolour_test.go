package document

import "testing"

func TestAColourThatIsAllOfACellOnAWebPageIsReported(t *testing.T) {
	const start = "<style>.ok{background:#2a2}</style><table><tr><th>Host<th bgcolor=blue><tr>"
	const want = "| Host |  |\n| --- | --- |\n| a |  |"
	for _, cell := range []string{
		"<td bgcolor=red>", "<td style='background: rgb(0, 200, 0)'>", "<td class=ok>", "<td><span class=ok></span>",
		"<td class=table-danger>", "<td data-highlight-colour=#ffebe6><br>",
	} {
		expect(t, read(t, "a.html", start+"<td>a"+cell), want, coloursRemoved)
	}
	for _, row := range []string{"<td>a<td>", "<td>a<td bgcolor=#eeeeee>", "<td class=ok>a<td class=ok>"} {
		expect(t, read(t, "a.html", start+row), want)
	}
}
