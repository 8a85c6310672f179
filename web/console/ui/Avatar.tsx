import { colour, initials } from '../format/text';
import { Icon } from './Icon';

const SIZES: Record<number, string> = { 20: 'a20', 24: 'a24', 28: 'a28', 32: '', 40: 'a40' };

/**
 * The picture of a person: their initials on a colour derived from the id, or an outline if they have no name. glyph
 * is the class of a presence mark.
 */
export function Avatar({
  id,
  name,
  size = 32,
  glyph,
}: {
  id: string;
  name: string;
  size?: 20 | 24 | 28 | 32 | 40;
  glyph?: string;
}) {
  const anonymous = name.trim() === '';
  return (
    <span
      className={`av ${SIZES[size]} ${anonymous ? 'anon' : `p${colour(id)}`}`}
      data-initials={initials(name)}
      aria-hidden="true"
    >
      {anonymous && <Icon name="user" />}
      {glyph && <span className={`pz ${glyph}`} />}
    </span>
  );
}
