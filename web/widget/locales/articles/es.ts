export const words = {
  title: 'Artículos de ayuda',
  back: 'Atrás',
  backToChat: 'Volver al chat',
  contactUs: 'Escríbanos',
  loading: 'Cargando',
  results: 'Resultados:',
  noneFound: 'No se han encontrado artículos. Pruebe con otras palabras o escríbanos.',
  showMore: 'Mostrar más',
  language: 'Idioma de los artículos',
  failed: 'Ahora no se pueden cargar los artículos.',
  gone: 'Este artículo ya no está disponible.',

  mayHelp: 'Esto puede ayudar',
  thatHelped: 'Esto lo ha resuelto',
  gladToHelp: 'Nos alegra haber ayudado.',
  askElse: 'Preguntar otra cosa',
  changeQuestion: 'Cambiar la pregunta',
};
