export { ProblemListLinks, CandidatesScreen } from './Candidates';
export { IncidentActions } from './IncidentActions';
