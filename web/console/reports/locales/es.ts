import type { Reports } from './.';

export const words: Reports = {
  figure: 'Indicador',
  period: 'Periodo',
  firstDay: 'Primer día',
  lastDay: 'Último día',
  groupedBy: 'Mostrar por',
  everyAgent: 'Todos los agentes',
  limitOfLevel: 'Plazo',
  limitOfQueue: 'El de cada cola',
  abandonedChats: 'Chats abandonados',
  allAbandonedCount: 'Cuentan todos',
  abandonedFrom: 'Cuentan desde {time}',
  noAbandonedCount: 'No cuenta ninguno',
  hoursCounted: 'Tiempo contado',
  allHours: 'Las 24 horas',
  businessHoursOnly: 'Solo horario de atención',
  saveReport: 'Guardar como CSV',
  notOver: 'en curso',
  messagesOfOne: 'Mensajes: {n}',
  moreBehind: 'Mostrar más',
  answeredAfter: 'atendida tras {time}',
  abandonedAfter: 'abandonada tras {time}',
  solvedHasNoConversation: 'Una pregunta resuelta no inicia ninguna conversación, así que no hay ninguna que abrir.',
  countsOfArticles: 'Ver qué artículos resolvieron preguntas',
  wholeTime: 'En total',
  noGroup: 'ninguno',
  nothingCounted: 'No ocurrió nada en este periodo.',
  endsBefore: 'El último día es anterior al primero.',
  tooManyRows:
    'Este informe tendría {n} filas, y son posibles {most}. Elige un periodo más corto o intervalos más largos.',
  partialReport: 'Una parte del clúster no respondió. Las cifras pueden ser demasiado bajas.',
  zoneOfReport: 'Horas de {zone}.',
  totalFromQueue: 'El total incluye el tiempo anterior a la asignación. Las filas de los agentes no.',
  statesTooLong: 'Los estados de los agentes se muestran para 31 días como máximo. Elige un período más corto.',
  nobodySignedIn: 'Ningún agente había iniciado sesión.',
  stateColumns: { from: 'Desde', until: 'Hasta', state: 'Estado', reason: 'Motivo', seconds: 'Duración (s)' } as Record<
    string,
    string
  >,
  figureNames: {
    volume: 'Conversaciones',
    waiting: 'Tiempo de espera',
    service_level: 'Nivel de servicio',
    abandoned: 'Abandonadas',
    first_response: 'Primera respuesta',
    handling: 'Tiempo de atención',
    resolution: 'Tiempo de resolución',
    messages: 'Longitud en mensajes',
    reopened: 'Reabiertas',
    transfers: 'Transferencias',
    satisfaction: 'Satisfacción',
    deflected: 'Resueltas por artículos',
    states: 'Estados de los agentes',
  },
  figureMeans: {
    volume: 'Conversaciones que empezaron, chats y tickets.',
    waiting:
      'Cuánto esperaron los clientes de los chats a su primer agente. Un chat cuenta una vez, cuando recibe a ese agente, en la cola en la que esperaba.',
    service_level:
      'Chats que recibieron a su primer agente dentro del plazo, como parte de todos los que recibieron uno o se abandonaron. El plazo es «Responder en» de cada cola, salvo que elijas otro.',
    abandoned:
      'Chats que terminaron antes de que los tuviera un agente, como parte de estos y de los que recibieron un agente.',
    first_response:
      'Cuánto esperaron los clientes de los chats el primer mensaje de un agente, desde que el chat entró en una cola o el cliente lo reabrió. Las notas y los bots no cuentan. Para un solo agente tampoco cuenta el tiempo anterior a la asignación.',
    handling:
      'Cuánto tiempo tuvo un agente una conversación, hasta que terminó, se aparcó, se transfirió o volvió a la cola. Cada vez cuenta por separado.',
    resolution:
      'Tiempo desde el inicio de una conversación, o su última reapertura, hasta su fin. Las conversaciones que no tuvo ningún agente no cuentan.',
    messages:
      'Mensajes del cliente y de los agentes desde el inicio de una conversación hasta su fin, y de nuevo si se reabre. No cuentan las notas ni las conversaciones que no tuvo ningún agente.',
    reopened: 'Conversaciones reabiertas después de su fin, comparadas con las que terminaron en el mismo tiempo.',
    transfers:
      'Cuántas veces pasaron conversaciones a otra cola o directamente a otro agente. Por agente: quién tenía antes la conversación.',
    satisfaction:
      'Valoraciones buenas como parte de todas. Una conversación cuenta una vez, con su última valoración, en el momento de la primera.',
    deflected:
      'Preguntas que resolvió un artículo sugerido, como parte de estas y de todas las conversaciones iniciadas. Una pregunta cuenta en la cola de su canal.',
    states:
      'Cuándo los agentes aceptaban conversaciones, no aceptaban ninguna, estaban en pausa o al teléfono. El resto del día estaban desconectados.',
  },
  periods: {
    today: 'Hoy',
    yesterday: 'Ayer',
    week: 'Últimos 7 días',
    month: 'Últimos 30 días',
    year: 'Últimos 12 meses',
    days: 'Días elegidos',
  },
  groupNames: {
    '15m': '15 minutos',
    hour: 'Hora',
    day: 'Día',
    week: 'Semana',
    month: 'Mes',
    hours: 'Hora del día',
    queue: 'Cola',
    agent: 'Agente',
    topic: 'Tema',
    label: 'Etiqueta',
    style: 'Tipo',
  },
  styleNames: {
    live: 'En vivo',
    live_return: 'En vivo con regreso',
    messaging: 'Mensajería',
    ticket: 'Ticket',
  },
  columnNames: {
    count: 'Número',
    of: 'De',
    inTime: 'A tiempo',
    notInTime: 'Tarde o abandonadas',
    good: 'Buenas',
    notGood: 'No buenas',
    share: 'Parte',
    mean: 'Media',
    median: 'Mediana',
    p90: '90 % en',
    longest: 'Máximo',
  },
};
