export const words = {
  previous: 'الصورة السابقة',
  next: 'الصورة التالية',
  download: 'تنزيل',
  close: 'إغلاق',
  failed: 'تعذّر تحميل الصورة',
};
