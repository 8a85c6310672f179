/** One setting as defined in engine/centre; `gen/settings.ts` contains all of them. */
export interface Setting {
  /** Name in the protocol. */
  name: string;
  type:
    | 'text'
    | 'number'
    | 'length'
    | 'flag'
    | 'choice'
    | 'list'
    | 'reference'
    | 'references'
    | 'members'
    | 'topics'
    | 'skills'
    | 'overflow'
    | 'opening';
  /**
   * Limits of a number, of a duration in milliseconds, of the length of a text or of the number of entries in a list.
   */
  min: number;
  max: number;
  /** Maximum length of an entry in a list; undefined if there is no limit. */
  each?: number;
  /** The number that means the default; undefined for 0. */
  unset?: number;
  default?: number;
  /** The duration can also be IMMEDIATELY, because 0 means the default, which is longer. */
  immediate?: boolean;
  /** The duration can be switched off, with IMMEDIATELY as its value, because 0 means the default. */
  canBeOff?: boolean;
  /** The default for each style, if it depends on the style of an inbox. */
  byStyle?: readonly number[];
  /** What a value that is not set means, in words. */
  none?: string;
  must?: boolean;
  words?: readonly { word: string; label: string; doc: string }[];
  /** For a setting of an inbox, the tab that contains its control. */
  section?: string;
  label: string;
  unit?: string;
  /** One sentence of at most 15 words; undefined if `doc` is that short. */
  hint?: string;
  doc: string;
  /** When a change takes effect. */
  takesEffect: string;
}
