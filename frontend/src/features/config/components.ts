export { AutomationReviewScreen } from './AutomationReview';
export {
  ChangesScreen,
  FilesScreen,
  HistoryScreen,
  OverviewScreen,
  RolesScreen,
  RunbooksScreen,
  TopicScreen,
} from './screens';
