package document

import "testing"

func TestAColourThatIsAllOfACellOnAWebPageIsReported(t *testing.T) {
	const start = "<table><tr><th>Host<th bgcolor=blue><tr>"
	const want = "| Host |  |\n| --- | --- |\n| a |  |"
	for _, cell := range []string{
		"<td bgcolor=red>", "<td style='background: rgb(0, 200, 0)'>",
		"<td class=table-danger>", "<td data-highlight-colour=#ffebe6><br>",
	} {
		expect(t, read(t, "a.html", start+"<td>a"+cell), want, coloursRemoved)
	}
	for _, row := range []string{"<td>a<td>", "<td>a<td bgcolor=#eeeeee>", "<td bgcolor=red>a<td bgcolor=red>"} {
		expect(t, read(t, "a.html", start+row), want)
	}
}
