# Priority follows from impact and urgency. More of either never makes a ticket less important.
impacts:
  - key: "1"
    label: High
    means: A site, a whole department or customers
  - key: "2"
    label: Medium
    means: A team or several people
  - key: "3"
    label: Low
    means: One person

urgencies:
  - key: "1"
    label: High
    means: Work has stopped and there is no workaround
  - key: "2"
    label: Medium
    means: Work goes on with difficulty
  - key: "3"
    label: Low
    means: It can wait

priorities:
  - key: "1"
    label: Critical
  - key: "2"
    label: High
  - key: "3"
    label: Moderate
  - key: "4"
    label: Low
  - key: "5"
    label: Very low

# A row for each impact, in it a priority for each urgency.
matrix:
  - ["1", "2", "3"]
  - ["2", "3", "4"]
  - ["3", "4", "5"]
