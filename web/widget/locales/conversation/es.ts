export const words = {
  keepOpen: 'Aún no se ha enviado. Deje esta página abierta',
  patienceHere: '{name} tiene su mensaje. La respuesta puede tardar unos minutos. Deje esta página abierta para verla.',
  changeEmail: 'Cambiar la dirección de correo',
  cancel: 'Cancelar',
  emailOfAccount: 'Esta dirección procede de su cuenta en este sitio. Cámbiela allí.',
  emailRefused: 'El servidor de correo ha rechazado {email}.',
  startChat: 'Iniciar un chat',
  solved: 'Se marcó como resuelto',
};
