export const words = {
  meaningOff: 'Desactivada. Los artículos se encuentran solo por sus palabras.',
  meaningPaused: 'En pausa tras una restauración. Los artículos se encuentran solo por sus palabras.',
  meaningIndexing: 'Se están indexando los artículos. Mientras tanto, se encuentran solo por sus palabras.',
  meaningReady: 'Activada. Los artículos se encuentran por palabras y por significado.',
  meaningFailing:
    'El servidor falla o es demasiado lento. Mientras tanto, los artículos se encuentran solo por sus palabras.',
  meaningProgress: 'Artículos indexados: {done} de {all}',
  meaningHint: 'Un modelo de embeddings encuentra un artículo aunque la pregunta use otras palabras.',
  meaningSends:
    'Las preguntas de los clientes y las búsquedas de los agentes se envían a este servidor, enmascaradas como en la bandeja de entrada. También recibe todos los artículos, salvo los borradores.',
  meaningUrlHint: 'Cualquier servidor con la API de embeddings de OpenAI, como https://api.openai.com/v1',
  meaningModelHint: 'Conviene un modelo multilingüe, salvo que todos los clientes escriban en inglés.',
  meaningRemove: 'Desactivar y eliminar estos ajustes',
  meaningTest: 'Probar el servidor',
  meaningTesting: 'Esperando al servidor…',
  meaningTestPassed: 'El servidor funciona. Respondió en {ms} ms.',
  meaningTestSlow: 'El servidor respondió en {ms} ms, pero una búsqueda solo espera 300 ms.',
  meaningTestFailed: 'La prueba falló: {reason}',
};
