/** Returns a handler that ignores the second click of a double click, which would repeat or undo the first one. */
export function singleClick(run: () => void): (event: MouseEvent) => void {
  return (event) => {
    if (event.detail < 2) run();
  };
}
