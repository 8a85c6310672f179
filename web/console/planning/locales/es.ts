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
    days: 'Días elegidos',
  },
  replayFirstDay: 'Primer día',
  replayLastDay: 'Último día',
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
      'No se encontró ningún cambio de los ajustes. La diferencia viene probablemente de las estimaciones, como la paciencia de los clientes.',
  },
  replayImport: 'Estimado a partir de la importación',
  replayImportAway:
    'Un agente con un hueco libre cuenta como ausente mientras un cliente espera en una de sus colas. Las demás pausas no se conocen, así que una carga mayor puede parecer más fácil de lo que es.',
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
  staffingShrinkage: 'Tiempo no productivo',
  staffingShrinkageHint: 'Pausas, reuniones y ausencias. Lo habitual es un 30\u00a0%.',
  staffingOccupancy: 'Ocupación máxima',
  staffingOccupancyHint: 'Parte de la capacidad en uso. Lo habitual es un 85\u00a0%.',
  staffingSlowdownHint: 'Un agente con cuatro chats rinde como {agents} agentes.',
  staffingExtra: 'Volumen adicional',
  staffingExtraHint: 'Para una campaña o temporada. Puede ser negativo.',
  staffingTicketWork: 'Trabajo por ticket',
  staffingTicketWorkHint: 'Con todas sus respuestas. Empieza con 10 minutos.',
  staffingBounds: 'Introduce un número de {min} a {max}.',
  staffingNextWeek: 'Agentes necesarios la próxima semana',
  staffingMeans:
    'Con estos agentes en línea, al menos el {share} de los chats previstos se atiende en {within}. Atienden solo esta cola, y hay al menos uno en línea mientras está abierta. Capacidad por agente: {concurrency}.',
  staffingShort:
    'Esta previsión es aproximada, porque hacen falta dos semanas de historial para comprobarla. Días de historial: {days}.',
  staffingOld:
    'El historial termina el {day}. La cola apenas se ha usado desde entonces, y la previsión supone el volumen de ese periodo.',
  staffingChange:
    'El volumen ha cambiado un {change} desde el {day}. La previsión supone que se mantiene en ese nivel.',
  staffingUnreliable: 'Esta previsión es poco fiable. En semanas pasadas se desvió un {share} por día.',
  staffingOneAtOnce:
    'Este plan da a cada agente hasta {concurrency} chats a la vez, pero casi siempre tenían solo uno. Si sigue así, hacen falta más agentes: hay que reducir la capacidad en los ajustes de la cola.',
  staffingIdle:
    'El plan incluye {hours} horas de apertura sin chats previstos. Si la cola está cerrada entonces, hay que definir su horario de atención.',
  staffingHandle: 'Tiempo medio de atención: {time}',
  staffingPeak: 'Agentes en hora punta',
  staffingOnline: 'De ellos, en línea: {n}',
  staffingChatHours: 'Horas a planificar, chats',
  staffingTicketHours: 'Horas a planificar, tickets',
  staffingTickets: 'Tickets previstos',
  staffingError: 'Error pasado por media hora',
  staffingDayError: 'Por día: {share}',
  staffingBasisTitle: 'Base de la previsión',
  staffingBasis: 'Días de historial: {days}, del {since} al {until}. Zona horaria: {zone}.',
  staffingPastConcurrency:
    'Chats simultáneos por agente: {n} de media. El tiempo de atención ya incluye esa ralentización.',
  staffingAfterWork:
    'El trabajo tras un chat solo cuenta si la cola tiene un tiempo de trabajo posterior. Los chats importados no lo incluyen.',
  staffingBacktest:
    'Semanas pasadas con las que se probó el método: {weeks}. El error fue del {error} por media hora, y el {share} de las medias horas quedó en el rango probable.',
  staffingLeftOut: 'Días excluidos',
  staffingHoliday: 'Festivo',
  staffingUnusualChats: 'Chats: {n}, normalmente unos {usual}',
  staffingUnusualTickets: 'Tickets: {n}, normalmente unos {usual}',
  staffingNoHistory:
    'Ningún agente ha terminado un chat de esta cola en las últimas doce semanas, así que no hay previsión.',
  staffingTime: 'Media hora',
  staffingChats: 'Chats previstos',
  staffingRange: 'Rango probable (80 %)',
  staffingLow: 'Mínimo probable',
  staffingHigh: 'Máximo probable',
  staffingAgents: 'Agentes en línea',
  staffingScheduled: 'Agentes a planificar',
};
