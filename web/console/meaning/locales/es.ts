export const words = {
  meaningOff: 'Desactivada. Los artículos se encuentran solo por sus palabras.',
  meaningPaused: 'En pausa tras una restauración. Los artículos se encuentran solo por sus palabras.',
  meaningIndexing: 'Se están indexando los artículos. Mientras tanto, se encuentran solo por sus palabras.',
  meaningReady: 'Activada. Los artículos se encuentran por palabras y por significado.',
  meaningSlow:
    'El servidor tarda más de lo que esperan las búsquedas, así que solo lo usa el asistente. Aumenta la espera máxima.',
  meaningFailing:
    'El servidor falla o es demasiado lento. Mientras tanto, los artículos se encuentran solo por sus palabras.',
  meaningProgress: 'Artículos indexados: {done} de {all}',
  meaningHint: 'Un modelo de embeddings encuentra un artículo aunque la pregunta use otras palabras.',
  meaningSends:
    'Las preguntas de los clientes y las búsquedas de los agentes se envían a este servidor, enmascaradas como en la bandeja de entrada. También recibe todos los artículos, salvo los borradores.',
  meaningUrlHint: 'Cualquier servidor con la API de embeddings de OpenAI, como https://api.openai.com/v1',
  meaningModelHint: 'Conviene un modelo multilingüe, salvo que todos los clientes escriban en inglés.',
  meaningWait: 'Espera máxima, ms',
  meaningWaitHint:
    'Cuánto esperan al servidor las búsquedas y las sugerencias: de 100 a 2000. El asistente siempre espera 2000.',
  meaningRemove: 'Desactivar y eliminar estos ajustes',
  meaningTest: 'Probar el servidor',
  meaningTesting: 'Esperando al servidor…',
  meaningTestPassed: 'El servidor funciona. Respondió en {ms} ms.',
  meaningTestSlow: 'El servidor respondió en {ms} ms, pero una búsqueda solo espera {wait} ms.',
  meaningTestFailed: 'La prueba falló: {reason}',
};
