import { Link } from 'react-router';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { MARK } from './status';
import type { Tile } from './tiles';

export function TileList({ tiles }: { tiles: readonly Tile[] }) {
  return (
    <ul className="card kpis">
      {tiles.map((tile) => {
        const className = `kpi ${tile.alert ? 'is-bad' : tile.tone ? `is-${tile.tone}` : ''}`;
        return (
          <li key={tile.name}>
            {tile.to ? (
              <Link to={tile.to} className={className}>
                <Content {...tile} />
              </Link>
            ) : (
              <div className={className}>
                <Content {...tile} />
              </div>
            )}
          </li>
        );
      })}
    </ul>
  );
}

function Content({ name, value, of, tone, lines, caveat, alert }: Tile) {
  return (
    <>
      <span className="k">{name}</span>
      <span className="v">
        {value}
        {of && (
          <>
            {' '}
            <small>{of}</small>
          </>
        )}
      </span>
      {lines.filter(Boolean).map((line, i) => (
        <span key={i} className={`w ${tone && i === 0 ? `t-${tone}` : 'q'}`}>
          {tone && i === 0 && <Icon name={MARK[tone]} />}
          <bdi className="cut">{line}</bdi>
        </span>
      ))}
      {alert && (
        <span className="w t-bad" title={alert}>
          <Icon name="bell" />
          <span className="vh">{t('beyondThreshold')}: </span>
          <bdi className="cut">{alert}</bdi>
        </span>
      )}
      {caveat && <span className="w t-warn">{caveat}</span>}
    </>
  );
}
