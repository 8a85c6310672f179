import './articles.css';

export { ArticlePage } from './ArticlePage';
export { ArticlesPage } from './ArticlesPage';
export { CategoriesPage } from './CategoriesPage';
