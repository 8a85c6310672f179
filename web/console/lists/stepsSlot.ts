import { createContext } from 'react';

/** The place above the open conversation in which the list beside it shows Previous and Next; null if there is none. */
export const StepsSlot = createContext<HTMLElement | null>(null);
