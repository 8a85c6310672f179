export const words = {
  howWas: '¿Qué tal fue?',
  howWasWith: '¿Qué tal fue con {name}?',
  chooseFirst: 'Elija primero una de las tres',
  anythingToAdd: '¿Algo que añadir? (opcional)',
  sendRating: 'Enviar la valoración',
  thanks: 'Gracias. Su respuesta: {score}.',
  changeIt: 'Cambiar',
  changeable: 'Puede cambiarla durante una hora.',
};
