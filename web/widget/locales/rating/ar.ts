export const words = {
  howWas: 'كيف كانت المحادثة؟',
  howWasWith: 'كيف كانت المحادثة مع {name}؟',
  chooseFirst: 'اختر واحدًا من الثلاثة أولًا',
  anythingToAdd: 'هل تود إضافة شيء؟ (اختياري)',
  sendRating: 'إرسال التقييم',
  thanks: 'شكرًا لك. إجابتك: {score}.',
  changeIt: 'تغيير',
  changeable: 'يمكنك تغييره خلال ساعة.',
};
