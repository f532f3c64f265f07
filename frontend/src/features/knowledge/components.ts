export { ArticleScreen, NewArticleScreen } from './ArticleScreen';
