export const words = {
  whatIf: 'Et si…',
  whatIfMeans:
    'Rejoue des chats passés avec toutes vos modifications non enregistrées. Les tickets ne sont pas rejoués. Rien n’est enregistré.',
  replayPeriod: 'Période à rejouer',
  replayPeriods: {
    hour: 'Dernière heure',
    day: '24 dernières heures',
    week: '7 derniers jours',
    month: '30 derniers jours',
    days: 'Jours choisis',
  },
  replayFirstDay: 'Premier jour',
  replayLastDay: 'Dernier jour',
  replayOnlyQueue: 'Seulement cette file et son débordement',
  slowdown: 'Ralentissement par chat en plus',
  slowdownUsual: '{share} (habituel)',
  slowdownMeans: 'Chaque chat supplémentaire allonge tous les chats d’un conseiller de cette part.',
  replayBetter: 'Mieux',
  replayWorse: 'Moins bien',
  startReplay: 'Rejouer',
  stopReplay: 'Arrêter',
  simulating: 'La simulation est en cours…',
  replayNeedsValid: 'Complétez ou corrigez d’abord le formulaire.',
  replayOutdated: 'Les modifications ou les options ont changé. Rejouez pour voir leur effet.',
  replayedCustomers: 'Clients de',
  replayedAll: 'Toutes les files d’attente',
  replayedChats: 'Chats : {n}',
  replayCases: {
    actual: 'Réel',
    unchanged: 'Sans modification',
    changed: 'Avec modifications',
  },
  replayFigures: {
    mean_wait_ms: 'Attente moyenne',
    p90_wait_ms: '90 % ont attendu au plus',
    mean_handle_ms: 'Durée moyenne de traitement',
    service_level: 'Niveau de service',
    abandonment: 'Abandonnés',
    occupancy: 'Taux d’occupation',
    tickets: 'Ont laissé un ticket',
    automatic: 'Terminés par une règle ou un programme',
    waiting: 'Encore en attente à la fin',
  },
  replayFits: {
    good: 'Sans modification, la simulation est proche de la réalité.',
    fair: 'Sans modification, la simulation s’écarte un peu de la réalité. Comparez les deux simulations entre elles.',
    poor: 'Sans modification, la simulation est loin de la réalité : ne vous y fiez pas.',
  },
  replayReasons: {
    imported:
      'Les chats sont importés. La disponibilité des conseillers est estimée, et l’autre produit avait peut-être d’autres priorités, horaires ou règles.',
    settings_changed:
      'Des réglages, des membres ou des règles ont changé depuis. La simulation utilise ceux d’aujourd’hui.',
    assigned_by_hand:
      'Certains chats ont été pris ou attribués à la main. La simulation les distribue tous automatiquement.',
    hidden_queues:
      'Certains conseillers reçoivent aussi des chats de files qui ne sont pas rejouées. Les attentes peuvent donc être trop courtes.',
    few_chats: 'Il y a si peu de chats qu’un seul suffit à modifier les chiffres.',
    estimates:
      'Aucune modification des réglages n’a été trouvée. L’écart vient sans doute des estimations, comme la patience des clients.',
  },
  replayImport: 'Estimé à partir de l’import',
  replayImportAway:
    'Un conseiller qui a une place libre est considéré comme absent tant qu’un client attend dans l’une de ses files. Les autres pauses sont inconnues, donc une charge plus forte peut sembler plus facile qu’elle ne l’est.',
  replayImportLimits:
    'Les conseillers ont les files et la capacité qu’ils avaient alors (chats simultanés : {limits}). Les capacités et les membres que vous modifiez s’appliquent tels quels.',
  replayLimitRange: 'de {from} à {to}',
  replayImportAfterWork:
    'Le travail non enregistré après un chat est estimé sur la semaine précédant la période rejouée, où il durait {time} en moyenne.',
  replayImportNoAfterWork:
    'La semaine précédant la période rejouée a trop peu d’historique pour estimer le travail non enregistré après les chats. Une modification qui ajoute de la charge peut paraître trop favorable.',
  staffingTarget: 'Niveau de service',
  staffingOwnGoal: 'Selon la file',
  staffingWithin: 'Pris en charge en',
  staffingOwnLimit: 'Selon la file',
  staffingSave: 'Exporter en CSV',
  staffingSaveAll: 'Exporter toutes les files',
  staffingShrinkage: 'Temps improductif',
  staffingShrinkageHint: 'Pauses, réunions et absences. 30\u00a0% est habituel.',
  staffingOccupancy: 'Occupation maximale',
  staffingOccupancyHint: 'Part de la capacité utilisée. 85\u00a0% est habituel.',
  staffingSlowdownHint: 'Un conseiller avec quatre chats fait le travail de {agents} conseillers.',
  staffingExtra: 'Volume supplémentaire',
  staffingExtraHint: 'Pour une campagne ou une saison. Peut être négatif.',
  staffingTicketWork: 'Travail par ticket',
  staffingTicketWorkHint: 'Toutes réponses comprises. Commencez par 10 minutes.',
  staffingBounds: 'Saisissez un nombre de {min} à {max}.',
  staffingNextWeek: 'Conseillers nécessaires la semaine prochaine',
  staffingMeans:
    'Avec ces conseillers en ligne, au moins {share} des chats attendus sont pris en charge en {within}. Ils ne servent que cette file, et au moins un est en ligne tant qu’elle est ouverte. Capacité par conseiller : {concurrency}.',
  staffingShort:
    'Cette prévision est approximative, car il faut deux semaines d’historique pour la vérifier. Jours d’historique : {days}.',
  staffingOld:
    'L’historique s’arrête le {day}. La file a peu servi depuis, et la prévision reprend le volume de cette période.',
  staffingChange: 'Le volume a changé de {change} depuis le {day}. La prévision suppose qu’il reste à ce niveau.',
  staffingUnreliable: 'Cette prévision est peu fiable. Les semaines passées, son écart était de {share} par jour.',
  staffingOneAtOnce:
    'Ce plan donne à chaque conseiller jusqu’à {concurrency} chats à la fois, mais ils n’en avaient le plus souvent qu’un. Si cela ne change pas, il faut plus de conseillers. Réduisez alors la capacité dans les paramètres de la file.',
  staffingIdle:
    'Le plan comprend {hours} heures d’ouverture sans chat attendu. Si la file est alors fermée, définissez ses horaires d’ouverture.',
  staffingHandle: 'Durée moyenne de traitement : {time}',
  staffingPeak: 'Conseillers en pointe',
  staffingOnline: 'Dont en ligne : {n}',
  staffingChatHours: 'Heures à planifier, chats',
  staffingTicketHours: 'Heures à planifier, tickets',
  staffingTickets: 'Tickets attendus',
  staffingError: 'Erreur passée par demi-heure',
  staffingDayError: 'Par jour : {share}',
  staffingBasisTitle: 'Base de la prévision',
  staffingBasis: 'Jours d’historique : {days}, du {since} au {until}. Fuseau horaire : {zone}.',
  staffingPastConcurrency:
    'Chats simultanés par conseiller : {n} en moyenne. La durée de traitement inclut déjà ce ralentissement.',
  staffingAfterWork:
    'Le travail après un chat ne compte que si la file a un temps de post-traitement. Les chats importés ne l’incluent pas.',
  staffingBacktest:
    'Semaines passées sur lesquelles la méthode a été testée : {weeks}. L’écart était de {error} par demi-heure, et {share} des demi-heures étaient dans la fourchette probable.',
  staffingLeftOut: 'Jours écartés',
  staffingHoliday: 'Jour férié',
  staffingUnusualChats: 'Chats : {n}, d’habitude environ {usual}',
  staffingUnusualTickets: 'Tickets : {n}, d’habitude environ {usual}',
  staffingNoHistory:
    'Aucun conseiller n’a terminé de chat de cette file ces douze dernières semaines, il n’y a donc pas de prévision.',
  staffingTime: 'Demi-heure',
  staffingChats: 'Chats attendus',
  staffingRange: 'Fourchette probable (80 %)',
  staffingLow: 'Minimum probable',
  staffingHigh: 'Maximum probable',
  staffingAgents: 'Conseillers en ligne',
  staffingScheduled: 'Conseillers à planifier',
};
