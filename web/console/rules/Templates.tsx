import { useState } from 'react';
import { Link } from 'react-router';
import type { Part } from '../conversation/timeline/activity';
import { Icon } from '../ui/Icon';
import { Sheet, SheetTitle } from '../ui/Sheet';
import { t } from './locales';
import { SentenceText } from './SentenceText';

interface Props {
  /** The address of the list. */
  path: string;
  templates: readonly { id: string; name: string; sentence: Part[] }[];
}

/** The templates of rules or policies, each of which opens the editor. */
export function Templates({ path, templates }: Props) {
  return (
    <div className="rule-templates">
      <h2 className="over">{t('ruleTemplatesTitle')}</h2>
      <ul>
        {templates.map(({ id, name, sentence }) => (
          <li key={id}>
            <Link to={`${path}/new?template=${id}`}>
              <b>{name}</b>
              <p className="rule-sentence">
                <SentenceText parts={sentence} />
              </p>
            </Link>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** The button for a new rule or policy, which offers the templates. */
export function NewEntry({ name, ...props }: Props & { name: string }) {
  const [open, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <button type="button" className="btn sm" onClick={() => setOpen(true)}>
        <Icon name="plus" className="sm" />
        {name}
      </button>
      {open && (
        <Sheet label={name} close={close} className="rule-new">
          <SheetTitle text={name} close={close} />
          <Link className="btn" to={`${props.path}/new`}>
            {t('emptyRule')}
          </Link>
          <Templates {...props} />
        </Sheet>
      )}
    </>
  );
}
