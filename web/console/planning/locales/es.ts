export const words = {
  whatIf: 'Qué pasaría si',
  whatIfMeans:
    'Reproduce chats pasados con todos tus cambios sin guardar. Los tickets no se reproducen. No se guarda nada.',
  replayPeriod: 'Periodo que se reproduce',
  replayPeriods: {
    hour: 'Última hora',
    day: 'Últimas 24 horas',
    week: 'Últimos 7 días',
    month: 'Últimos 30 días',
  },
  replayOnlyQueue: 'Solo esta cola y su desbordamiento',
  slowdown: 'Ralentización por chat adicional',
  slowdownUsual: '{share} (habitual)',
  slowdownMeans: 'Cada chat adicional alarga todos los chats de un agente en esta proporción.',
  replayBetter: 'Mejor',
  replayWorse: 'Peor',
  startReplay: 'Reproducir',
  stopReplay: 'Detener',
  simulating: 'La simulación está en curso…',
  replayNeedsValid: 'Completa o corrige primero el formulario.',
  replayOutdated: 'Los cambios o las opciones son otros ahora. Reproduce de nuevo para ver su efecto.',
  replayedCustomers: 'Clientes de',
  replayedAll: 'Todas las colas',
  replayedChats: 'Chats: {n}',
  replayCases: {
    actual: 'Real',
    unchanged: 'Sin cambios',
    changed: 'Con cambios',
  },
  replayFigures: {
    mean_wait_ms: 'Espera media',
    p90_wait_ms: 'El 90 % esperó como máximo',
    mean_handle_ms: 'Tiempo medio de atención',
    service_level: 'Nivel de servicio',
    abandonment: 'Abandonados',
    occupancy: 'Ocupación',
    tickets: 'Dejaron un ticket',
    automatic: 'Finalizados por una regla o un programa',
    waiting: 'Aún esperaban al final',
  },
  replayFits: {
    good: 'Sin cambios, la reproducción se acerca a lo que ocurrió.',
    fair: 'Sin cambios, la reproducción difiere algo de lo que ocurrió. Compara las dos reproducciones entre sí.',
    poor: 'Sin cambios, la reproducción se aleja mucho de lo que ocurrió, así que no te fíes de ella.',
  },
  replayReasons: {
    imported:
      'Los chats son importados. La disponibilidad de los agentes es una estimación, y el otro producto pudo tener otras prioridades, horarios o reglas.',
    settings_changed: 'Desde entonces han cambiado ajustes, miembros o reglas. La reproducción usa los actuales.',
    assigned_by_hand:
      'Algunos chats se tomaron o se asignaron a mano. La reproducción los reparte todos automáticamente.',
    hidden_queues:
      'Algunos agentes reciben también chats de colas que no se reproducen, así que las esperas pueden ser demasiado cortas.',
    few_chats: 'Hay tan pocos chats que uno solo cambia las cifras.',
    estimates:
      'Nada ha cambiado desde entonces. La diferencia viene de las estimaciones, como la paciencia de los clientes.',
  },
  replayImport: 'Estimado a partir de la importación',
  replayImportAway: 'Un agente con un hueco libre cuenta como ausente mientras un cliente espera en una de sus colas.',
  replayImportLimits:
    'Los agentes tienen las colas y la capacidad de entonces (chats a la vez: {limits}). Las capacidades y los miembros que cambies se aplican tal como los fijes.',
  replayLimitRange: 'de {from} a {to}',
  replayImportAfterWork:
    'El trabajo no registrado tras un chat se estima con la semana anterior al periodo reproducido, en la que duró {time} de media.',
  replayImportNoAfterWork:
    'La semana anterior al periodo reproducido tiene muy poco historial para estimar el trabajo no registrado tras los chats. Un cambio que añada carga puede parecer mejor de lo que es.',
  staffingTarget: 'Nivel de servicio',
  staffingOwnGoal: 'Según la cola',
  staffingWithin: 'Atendidos en',
  staffingOwnLimit: 'Según la cola',
  staffingSave: 'Exportar CSV',
  staffingSaveAll: 'Exportar todas las colas',
  staffingNextWeek: 'Agentes necesarios la próxima semana',
  staffingMeans:
    'Con estos agentes, el {share} de los chats se atiende en {within}. Atienden solo esta cola y aceptan de inmediato. Añade tiempo para pausas y ausencias.',
  staffingBasis:
    'Días de historial: {days}. Tiempo medio de atención: {handle}. Chats simultáneos por agente: {concurrency}. Zona horaria: {zone}.',
  staffingNoHistory:
    'Ningún agente ha terminado un chat de esta cola en las últimas cuatro semanas, así que no hay previsión.',
  staffingTime: 'Media hora',
  staffingChats: 'Chats previstos',
  staffingAgents: 'Agentes necesarios',
  staffingDay: 'Chats previstos: {chats}. Máximo de agentes: {agents}. Horas de agente: {hours}.',
};
