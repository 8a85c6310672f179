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
  startReplay: 'Rejouer',
  stopReplay: 'Arrêter',
  simulating: 'La simulation est en cours…',
  replayNeedsValid: 'Complétez ou corrigez d’abord le formulaire.',
  replayOutdated: 'Les modifications ou la période ont changé. Rejouez pour voir leur effet.',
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
    poor: 'Sans modification, la simulation est loin de la réalité : ne vous y fiez pas. Les réglages étaient peut-être différents, ou des chats ont été attribués à la main.',
  },
  replayHidden:
    'Certains conseillers reçoivent aussi des chats de files qui ne sont pas rejouées. Les attentes peuvent donc être trop courtes.',
  staffingTarget: 'Niveau de service',
  staffingWithin: 'Pris en charge en',
  staffingOwnLimit: 'Le délai de la file',
  staffingSave: 'Enregistrer en CSV',
  staffingSaveAll: 'Enregistrer toutes les files en CSV',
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
