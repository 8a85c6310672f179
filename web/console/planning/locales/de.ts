export const words = {
  whatIf: 'Was wäre, wenn',
  whatIfMeans:
    'Spielt vergangene Chats mit allen ungespeicherten Änderungen nach. Tickets werden nicht nachgespielt. Es wird nichts gespeichert.',
  replayPeriod: 'Nachgespielter Zeitraum',
  replayPeriods: {
    hour: 'Letzte Stunde',
    day: 'Letzte 24 Stunden',
    week: 'Letzte 7 Tage',
    month: 'Letzte 30 Tage',
  },
  replayOnlyQueue: 'Nur diese Warteschlange und ihr Überlauf',
  replayBetter: 'Besser',
  replayWorse: 'Schlechter',
  startReplay: 'Nachspielen',
  stopReplay: 'Anhalten',
  simulating: 'Die Simulation läuft …',
  replayNeedsValid: 'Vervollständigen oder korrigieren Sie zuerst das Formular.',
  replayOutdated:
    'Die Änderungen oder der Zeitraum sind jetzt andere. Spielen Sie erneut nach, um die Wirkung zu sehen.',
  replayedCustomers: 'Kunden von',
  replayedAll: 'Alle Warteschlangen',
  replayedChats: 'Chats: {n}',
  replayCases: {
    actual: 'Tatsächlich',
    unchanged: 'Ohne Änderungen',
    changed: 'Mit Änderungen',
  },
  replayFigures: {
    mean_wait_ms: 'Mittlere Wartezeit',
    p90_wait_ms: '90 % warteten höchstens',
    service_level: 'Servicelevel',
    abandonment: 'Abgebrochen',
    occupancy: 'Auslastung',
    tickets: 'Ticket hinterlassen',
    automatic: 'Von einer Regel oder einem Programm beendet',
    waiting: 'Warten am Ende noch',
  },
  replayFits: {
    good: 'Ohne Änderungen kommt die Simulation dem tatsächlichen Verlauf nahe.',
    fair: 'Ohne Änderungen weicht die Simulation etwas vom tatsächlichen Verlauf ab. Vergleichen Sie die beiden Simulationen miteinander.',
    poor: 'Ohne Änderungen weicht die Simulation stark vom tatsächlichen Verlauf ab; verlassen Sie sich nicht darauf. Vielleicht galten damals andere Einstellungen, oder Chats wurden von Hand zugewiesen.',
  },
  replayHidden:
    'Einige Agenten erhalten auch Chats aus Warteschlangen, die nicht nachgespielt werden. Die Wartezeiten können daher zu kurz sein.',
  staffingTarget: 'Servicelevel',
  staffingOwnGoal: 'Laut Warteschlange',
  staffingWithin: 'Angenommen innerhalb von',
  staffingOwnLimit: 'Laut Warteschlange',
  staffingSave: 'CSV exportieren',
  staffingSaveAll: 'Alle Warteschlangen exportieren',
  staffingNextWeek: 'Benötigte Agenten nächste Woche',
  staffingMeans:
    'Mit diesen Agenten werden {share} der Chats innerhalb von {within} angenommen. Sie bedienen nur diese Warteschlange und nehmen sofort an. Planen Sie Pausen und Abwesenheiten zusätzlich ein.',
  staffingBasis:
    'Ausgewertete Tage: {days}. Mittlere Bearbeitungszeit: {handle}. Gleichzeitige Chats je Agent: {concurrency}. Zeitzone: {zone}.',
  staffingNoHistory:
    'In den letzten vier Wochen hat kein Agent einen Chat dieser Warteschlange beendet, deshalb gibt es keine Prognose.',
  staffingTime: 'Halbe Stunde',
  staffingChats: 'Erwartete Chats',
  staffingAgents: 'Benötigte Agenten',
  staffingDay: 'Erwartete Chats: {chats}. Höchste Zahl an Agenten: {agents}. Agentenstunden: {hours}.',
};
