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
  },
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
    estimates: 'Rien n’a changé depuis. L’écart vient des estimations, comme la patience des clients.',
  },
  replayImport: 'Estimé à partir de l’import',
  replayImportAway:
    'Un conseiller qui a une place libre est considéré comme absent tant qu’un client attend dans l’une de ses files.',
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
  staffingNextWeek: 'Conseillers nécessaires la semaine prochaine',
  staffingMeans:
    'Avec ces conseillers, {share} des chats sont pris en charge en {within}. Ils ne servent que cette file et acceptent aussitôt. Prévoyez en plus les pauses et les absences.',
  staffingBasis:
    'Jours d’historique : {days}. Durée moyenne de traitement : {handle}. Chats simultanés par conseiller : {concurrency}. Fuseau horaire : {zone}.',
  staffingNoHistory:
    'Aucun conseiller n’a terminé de chat de cette file ces quatre dernières semaines, il n’y a donc pas de prévision.',
  staffingTime: 'Demi-heure',
  staffingChats: 'Chats attendus',
  staffingAgents: 'Conseillers nécessaires',
  staffingDay: 'Chats attendus : {chats}. Conseillers au plus : {agents}. Heures de travail : {hours}.',
};
