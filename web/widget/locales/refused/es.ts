export const words = {
  signInTitle: 'Inicie sesión para chatear',
  signInText: 'Este chat es para clientes que han iniciado sesión en este sitio.',
  goneTitle: 'El chat no está disponible aquí',
  goneText:
    'Esta página no puede abrir el chat, o se ha desactivado. Las otras formas de contactarnos siguen abiertas.',
  bannedTitle: 'No puedes usar este chat',
  bannedText: 'El equipo ha bloqueado los mensajes desde aquí. Si es un error, contáctanos por otra vía.',
  bannedUntil: 'El equipo ha bloqueado los mensajes desde aquí hasta {time}. Si es un error, contáctanos por otra vía.',
  oldTitle: 'El chat se ha renovado',
  oldText: 'Esta ventana es de antes. Vuelva a cargar la página; su conversación sigue ahí.',
  lookAgain: 'Mirar otra vez',
  loadAgain: 'Volver a cargar',
  archivedTitle: 'Este chat está cerrado',
  archivedText: 'Aquí ya no aceptamos conversaciones nuevas. Contáctenos por otro medio.',
  unsent: 'Su texto, que no se ha enviado',
};
