export const words = {
  previous: 'Previous picture',
  next: 'Next picture',
  download: 'Download',
  close: 'Close',
  failed: 'The picture could not be loaded',
};
