import { createContext, type ReactNode, useContext } from 'react';
import { createPortal } from 'react-dom';

/** The place at the bottom of a page of the settings. */
export const BarPlace = createContext<HTMLElement | null>(null);

/** The buttons of a form that saves itself, in the place of the save bar. Save comes last. */
export function FormBar({ above, children }: { above?: ReactNode; children: ReactNode }) {
  const place = useContext(BarPlace);
  return (
    place &&
    createPortal(
      <>
        {above}
        <div className="form-bar">{children}</div>
      </>,
      place,
    )
  );
}
