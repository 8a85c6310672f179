export { PoliciesPage } from './PoliciesPage';
export { RulesPage } from './RulesPage';
