import type { words as english } from './en';

export const words: typeof english = {
  previous: 'الصورة السابقة',
  next: 'الصورة التالية',
  download: 'تنزيل',
  close: 'إغلاق',
  failed: 'تعذّر تحميل الصورة',
};
