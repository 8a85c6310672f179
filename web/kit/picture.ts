import type { FileRef } from '@parley/client';

/**
 * Reports whether the file is an image that is safe to display. SVG is not, because it can run scripts when it is
 * opened on its own.
 */
export const isPicture = (file: FileRef): boolean => /^image\/(?:png|jpeg|gif|webp|avif)$/.test(file.type);
