import type { words as english } from './en';

export const words: typeof english = {
  previous: 'Imagen anterior',
  next: 'Imagen siguiente',
  download: 'Descargar',
  close: 'Cerrar',
  failed: 'No se ha podido cargar la imagen',
};
