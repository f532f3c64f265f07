# The default impact and urgency, so that every new ticket has a priority and a due date. The keys are defined in priorities.yaml.
impact: "3"
urgency: "2"
