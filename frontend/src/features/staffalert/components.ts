export { NewStaffAlertScreen } from './NewStaffAlertScreen';
export { StaffAlertAnswers } from './StaffAlertAnswers';
