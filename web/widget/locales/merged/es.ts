export const words = {
  elsewhere: 'Hemos unido este chat a su otra conversación y le responderemos allí',
  byEmail: 'Hemos unido este chat a su otra solicitud y le responderemos por correo',
  open: 'Ir a esa conversación',
  undone: 'Esta conversación continúa aquí',
};
