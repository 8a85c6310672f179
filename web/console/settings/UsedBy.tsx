import { Link } from 'react-router';
import { useLoaded } from '../integrations/useLoaded';
import { useLive } from '../session/context';
import { allows } from '../session/role';
import { Icon } from '../ui/Icon';
import { useEditorState } from './editorContext';
import { t } from './locales';
import { usesOf } from './model/usedBy';
import { mayOpen } from './paths';
import { Searchable } from './Searchable';
import { Section } from './Section';

/** Lists what leads to a queue or names it: inboxes, topics, the overflow and fallback of other queues, rules and policies. */
export function UsedBy({ id }: { id: string }) {
  const { connection } = useLive();
  const { config } = useEditorState();
  const { value: automation, error } = useLoaded(async () => {
    if (!allows('report.read')) return undefined;
    const [{ rules }, { policies }] = await Promise.all([
      connection.call('rules', {}),
      connection.call('policies', {}),
    ]);
    return { rules, policies };
  }, id);
  const uses = config ? usesOf(id, config, automation) : [];
  return (
    <Section
      id="used"
      title={t('usedBy')}
      summary={
        uses
          .map((use) => use.name)
          .slice(0, 20)
          .join(', ') || t('none')
      }
    >
      <div>
        {uses.length === 0 && <p className="hint">{t('noInboxUses')}</p>}
        <Searchable list={uses} label={t('usedBy')} size={20}>
          {(shown) => (
            <ul className="used">
              {shown.map(({ name, icon, how, path }) => (
                <li key={path}>
                  <Icon name={icon} className="sm" />
                  {mayOpen(path) ? (
                    <Link className="cut" dir="auto" to={path}>
                      {name}
                    </Link>
                  ) : (
                    <span className="cut" dir="auto">
                      {name}
                    </span>
                  )}
                  <span className="meta cut" dir="auto">
                    {how}
                  </span>
                </li>
              ))}
            </ul>
          )}
        </Searchable>
        {error && <p className="t-bad">{error}</p>}
      </div>
    </Section>
  );
}
