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
  startReplay: 'Reproducir',
  stopReplay: 'Detener',
  simulating: 'La simulación está en curso…',
  replayNeedsValid: 'Completa o corrige primero el formulario.',
  replayOutdated: 'Los cambios o el periodo son otros ahora. Reproduce de nuevo para ver su efecto.',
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
    poor: 'Sin cambios, la reproducción se aleja mucho de lo que ocurrió, así que no te fíes de ella. Puede que los ajustes fueran otros o que los chats se asignaran a mano.',
  },
  replayHidden:
    'Algunos agentes reciben también chats de colas que no se reproducen, así que las esperas pueden ser demasiado cortas.',
  staffingTarget: 'Nivel de servicio',
  staffingWithin: 'Atendidos en',
  staffingOwnLimit: 'El límite de la cola',
  staffingSave: 'Guardar como CSV',
  staffingSaveAll: 'Guardar todas las colas como CSV',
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
