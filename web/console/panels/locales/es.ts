export const words = {
  panelEmpty: 'No hay nada sobre este cliente.',
  panelFailed: 'El panel ha fallado: {reason}.',
  panelReload: 'Volver a cargar',
  panelWaiting: 'Esperando la respuesta…',
  panelPressUnknown: 'Puede que el botón haya surtido efecto. Compruébalo antes de volver a pulsarlo.',
  panelsHint:
    'Un panel muestra en la ficha del cliente datos de tu propio sistema, como pedidos, con enlaces y botones.',
  newPanel: 'Nuevo panel',
  noPanels: 'Aún no hay paneles',
  panelName: 'Título',
  panelUrl: 'Dirección de tu sistema',
  panelInboxes: 'Solo en estos canales',
  panelInboxesHint: 'Si no eliges ninguno, se muestra en todos.',
  panelShown: 'Mostrar a los agentes',
  panelHidden: 'Oculto',
  panelPreview: 'Vista previa',
  panelTestEmail: 'Correo electrónico de un cliente de ejemplo',
  panelTestId: 'Identificador del cliente en tu sitio',
  panelTestIdHint:
    'Con un identificador, el cliente cuenta como verificado. Los botones de la vista previa no hacen nada.',
  panelTest: 'Enviar una prueba',
};
