export const words = {
  previous: 'Imagen anterior',
  next: 'Imagen siguiente',
  download: 'Descargar',
  close: 'Cerrar',
  failed: 'No se ha podido cargar la imagen',
};
