import type { Reports } from './.';

export const words: Reports = {
  figure: 'Indicateur',
  period: 'Période',
  firstDay: 'Premier jour',
  lastDay: 'Dernier jour',
  groupedBy: 'Afficher par',
  everyAgent: 'Tous les conseillers',
  limitOfLevel: 'Délai',
  limitOfQueue: 'Celui de chaque file',
  abandonedChats: 'Chats abandonnés',
  allAbandonedCount: 'Tous comptent',
  abandonedFrom: 'Comptent dès {time}',
  noAbandonedCount: 'Aucun ne compte',
  hoursCounted: 'Temps compté',
  allHours: '24 h sur 24',
  businessHoursOnly: 'Heures d’ouverture seulement',
  saveReport: 'Enregistrer en CSV',
  notOver: 'en cours',
  messagesOfOne: 'Messages : {n}',
  moreBehind: 'Afficher plus',
  answeredAfter: 'prise en charge après {time}',
  abandonedAfter: 'abandonnée après {time}',
  solvedHasNoConversation: 'Une question résolue ne commence pas de conversation, il n’y en a donc aucune à ouvrir.',
  countsOfArticles: 'Voir quels articles ont résolu des questions',
  wholeTime: 'Au total',
  noGroup: 'aucun',
  nothingCounted: 'Rien ne s’est passé pendant cette période.',
  endsBefore: 'Le dernier jour précède le premier.',
  tooManyRows:
    'Ce rapport aurait {n} lignes, et {most} sont possibles. Choisissez une période plus courte ou des intervalles plus longs.',
  partialReport: 'Une partie du cluster n’a pas répondu. Les chiffres peuvent être trop bas.',
  zoneOfReport: 'Heures de {zone}.',
  totalFromQueue: 'Le total comprend le temps avant l’attribution, contrairement aux lignes des agents.',
  statesTooLong: 'Les statuts des conseillers sont affichés pour 31 jours au plus. Choisissez une période plus courte.',
  nobodySignedIn: 'Aucun conseiller n’était connecté.',
  stateColumns: { from: 'De', until: 'À', state: 'Statut', reason: 'Motif', seconds: 'Durée (s)' } as Record<
    string,
    string
  >,
  figureNames: {
    volume: 'Conversations',
    waiting: 'Temps d’attente',
    service_level: 'Niveau de service',
    abandoned: 'Abandonnées',
    first_response: 'Première réponse',
    handling: 'Temps de traitement',
    resolution: 'Temps de résolution',
    messages: 'Longueur en messages',
    reopened: 'Rouvertes',
    transfers: 'Transferts',
    satisfaction: 'Satisfaction',
    deflected: 'Résolues par des articles',
    states: 'Statuts des conseillers',
  },
  figureMeans: {
    volume: 'Conversations qui ont commencé, chats et tickets.',
    waiting:
      'Temps pendant lequel les clients des chats ont attendu leur premier conseiller. Un chat compte une fois, quand il obtient ce conseiller, dans la file où il attendait.',
    service_level:
      'Chats qui ont obtenu leur premier conseiller dans le délai, en part de tous ceux qui en ont obtenu un ou ont été abandonnés. Le délai est « Répondre sous » de chaque file, sauf si vous en choisissez un autre.',
    abandoned:
      'Chats terminés avant qu’un conseiller les ait, en part de ceux-ci et de ceux qui ont obtenu un conseiller.',
    first_response:
      'Temps pendant lequel les clients des chats ont attendu le premier message d’un conseiller, depuis que le chat est en file ou que le client l’a rouvert. Les notes et les bots ne comptent pas. Pour un seul conseiller, le temps avant l’attribution ne compte pas non plus.',
    handling:
      'Temps pendant lequel un conseiller a eu une conversation, jusqu’à sa fin, sa mise de côté, son transfert ou son retour en file. Chaque fois compte séparément.',
    resolution:
      'Temps entre le début d’une conversation, ou sa dernière réouverture, et sa fin. Les conversations qu’aucun conseiller n’a eues ne comptent pas.',
    messages:
      'Messages du client et des conseillers du début d’une conversation à sa fin, puis de nouveau si elle est rouverte. Les notes ne comptent pas, ni les conversations qu’aucun conseiller n’a eues.',
    reopened: 'Conversations rouvertes après leur fin, comparées à celles qui se sont terminées pendant le même temps.',
    transfers:
      'Nombre de fois où des conversations sont passées à une autre file ou directement à un autre conseiller. Par conseiller : celui qui avait la conversation avant.',
    satisfaction:
      'Bonnes évaluations en part de toutes. Une conversation compte une fois, avec sa dernière note, au moment de la première.',
    deflected:
      'Questions résolues par un article proposé, en part de celles-ci et de toutes les conversations commencées. Une question compte dans la file d’attente de son canal.',
    states:
      'Quand les conseillers acceptaient des conversations, n’en acceptaient pas, étaient en pause ou au téléphone. Le reste du jour, ils étaient hors ligne.',
  },
  periods: {
    today: 'Aujourd’hui',
    yesterday: 'Hier',
    week: '7 derniers jours',
    month: '30 derniers jours',
    year: '12 derniers mois',
    days: 'Jours choisis',
  },
  groupNames: {
    '15m': '15 minutes',
    hour: 'Heure',
    day: 'Jour',
    week: 'Semaine',
    month: 'Mois',
    hours: 'Heure de la journée',
    queue: 'File',
    agent: 'Conseiller',
    topic: 'Sujet',
    label: 'Étiquette',
    style: 'Type',
  },
  styleNames: {
    live: 'En direct',
    live_return: 'En direct avec retour',
    messaging: 'Messagerie',
    ticket: 'Ticket',
  },
  columnNames: {
    count: 'Nombre',
    of: 'Sur',
    inTime: 'Dans le délai',
    notInTime: 'En retard ou abandonnées',
    good: 'Bonnes',
    notGood: 'Autres',
    share: 'Part',
    mean: 'Moyenne',
    median: 'Médiane',
    p90: '90 % sous',
    longest: 'Maximum',
  },
};
