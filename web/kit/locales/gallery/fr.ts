export const words = {
  previous: 'Image précédente',
  next: 'Image suivante',
  download: 'Télécharger',
  close: 'Fermer',
  failed: 'L’image n’a pas pu être chargée',
};
