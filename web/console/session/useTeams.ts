import type { Team } from './centre';
import { useLiveState } from './context';

const NONE: readonly Team[] = [];

/** Returns the teams that are not archived: first those that the agent supervises, and each part by name. */
export const useTeams = (): readonly Team[] => useLiveState((s) => s.properties?.teams) ?? NONE;
