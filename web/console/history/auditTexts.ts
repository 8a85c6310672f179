import { loadNamespace } from '../i18n';

const FORMS = ['rules', 'assistant', 'bots', 'panels', 'signin', 'webhooks'] as const;

/** Loads code together with the texts of the forms whose fields the audit log names. */
export async function withAuditTexts<M>(code: Promise<M>): Promise<M> {
  const [module] = await Promise.all([code, ...FORMS.map((name) => loadNamespace(name))]);
  return module;
}
