// The manual has the colours that were chosen in the console (console/ui/colorScheme.ts), or else those of the device.
const dark = matchMedia('(prefers-color-scheme: dark)');

function chosen() {
  try {
    return localStorage.getItem('mantine-color-scheme-value');
  } catch {
    return null; // the browser blocks the storage
  }
}

function apply() {
  const scheme = chosen();
  document.documentElement.dataset.theme = scheme === 'dark' || (scheme !== 'light' && dark.matches) ? 'dark' : 'light';
}

apply();
dark.addEventListener('change', apply);
addEventListener('storage', apply);
