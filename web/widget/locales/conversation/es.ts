export const words = {
  keepOpen: 'Aún no se ha enviado. Deje esta página abierta',
  patienceHere: '{name} tiene su mensaje. La respuesta puede tardar unos minutos. Deje esta página abierta para verla.',
};
