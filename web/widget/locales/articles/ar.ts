export const words = {
  title: 'مقالات المساعدة',
  back: 'رجوع',
  backToChat: 'العودة إلى المحادثة',
  contactUs: 'راسلنا',
  loading: 'جارٍ التحميل',
  results: 'النتائج:',
  noneFound: 'لم نعثر على مقالات. جرّب كلمات أخرى أو راسلنا.',
  showMore: 'عرض المزيد',
  language: 'لغة المقالات',
  failed: 'يتعذّر تحميل المقالات الآن.',
  gone: 'هذه المقالة لم تعد متاحة.',

  mayHelp: 'قد يفيدك هذا',
  thatHelped: 'هذا حل المشكلة',
  gladToHelp: 'يسعدنا أننا ساعدناك.',
  askElse: 'طرح سؤال آخر',
  changeQuestion: 'تعديل السؤال',
};
