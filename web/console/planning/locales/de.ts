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
    days: 'Gewählte Tage',
  },
  replayFirstDay: 'Erster Tag',
  replayLastDay: 'Letzter Tag',
  replayOnlyQueue: 'Nur diese Warteschlange und ihr Überlauf',
  slowdown: 'Verlangsamung je weiterem Chat',
  slowdownUsual: '{share} (üblich)',
  slowdownMeans: 'Jeder weitere Chat verlängert alle Chats eines Agenten um diesen Anteil.',
  replayBetter: 'Besser',
  replayWorse: 'Schlechter',
  startReplay: 'Nachspielen',
  stopReplay: 'Anhalten',
  simulating: 'Die Simulation läuft …',
  replayNeedsValid: 'Vervollständigen oder korrigieren Sie zuerst das Formular.',
  replayOutdated:
    'Die Änderungen oder die Optionen sind jetzt andere. Spielen Sie erneut nach, um die Wirkung zu sehen.',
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
    mean_handle_ms: 'Mittlere Bearbeitungszeit',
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
    poor: 'Ohne Änderungen weicht die Simulation stark vom tatsächlichen Verlauf ab; verlassen Sie sich nicht darauf.',
  },
  replayReasons: {
    imported:
      'Die Chats sind importiert. Die Verfügbarkeit der Agenten ist geschätzt, und im anderen Produkt galten vielleicht andere Prioritäten, Öffnungszeiten oder Regeln.',
    settings_changed:
      'Einstellungen, Mitglieder oder Regeln wurden seitdem geändert. Die Simulation verwendet die heutigen.',
    assigned_by_hand:
      'Einige Chats wurden von Hand übernommen oder zugewiesen. Die Simulation verteilt alle automatisch.',
    hidden_queues:
      'Einige Agenten erhalten auch Chats aus Warteschlangen, die nicht nachgespielt werden. Die Wartezeiten können daher zu kurz sein.',
    few_chats: 'Es sind so wenige Chats, dass einzelne die Zahlen verändern.',
    estimates:
      'Es wurde keine Änderung der Einstellungen gefunden. Die Abweichung kommt vermutlich von Schätzungen, etwa der Geduld der Kunden.',
  },
  replayImport: 'Aus dem Import geschätzt',
  replayImportAway:
    'Ein Agent mit freiem Platz gilt als abwesend, solange ein Kunde in einer seiner Warteschlangen wartet. Andere Pausen sind unbekannt, daher kann mehr Last leichter aussehen, als sie ist.',
  replayImportLimits:
    'Die Agenten haben die Warteschlangen und die Kapazität von damals (gleichzeitige Chats: {limits}). Kapazitäten und Mitglieder, die Sie ändern, gelten wie eingestellt.',
  replayLimitRange: '{from} bis {to}',
  replayImportAfterWork:
    'Nicht erfasste Nacharbeit wird aus der Woche vor dem nachgespielten Zeitraum geschätzt. Dort dauerte sie im Mittel {time}.',
  replayImportNoAfterWork:
    'Die Woche vor dem nachgespielten Zeitraum hat zu wenige Daten, um nicht erfasste Nacharbeit zu schätzen. Eine Änderung, die die Last erhöht, kann zu günstig erscheinen.',
  staffingTarget: 'Servicelevel',
  staffingOwnGoal: 'Laut Warteschlange',
  staffingWithin: 'Angenommen innerhalb von',
  staffingOwnLimit: 'Laut Warteschlange',
  staffingSave: 'CSV exportieren',
  staffingSaveAll: 'Alle Warteschlangen exportieren',
  staffingShrinkage: 'Ausfallzeiten',
  staffingShrinkageHint: 'Pausen, Besprechungen und Abwesenheiten. Üblich sind 30\u00a0%.',
  staffingOccupancy: 'Höchste Auslastung',
  staffingOccupancyHint: 'Genutzter Anteil der Kapazität. Üblich sind 85\u00a0%.',
  staffingSlowdownHint: 'Ein Agent mit vier Chats leistet so viel wie {agents} Agenten.',
  staffingExtra: 'Zusätzliches Volumen',
  staffingExtraHint: 'Für eine Kampagne oder Saison. Darf negativ sein.',
  staffingTicketWork: 'Aufwand je Ticket',
  staffingTicketWorkHint: 'Mit allen Antworten. Beginnen Sie mit 10 Minuten.',
  staffingBounds: 'Geben Sie eine Zahl von {min} bis {max} ein.',
  staffingNextWeek: 'Benötigte Agenten nächste Woche',
  staffingMeans:
    'Sind diese Agenten online, werden mindestens {share} der erwarteten Chats innerhalb von {within} angenommen. Sie bedienen nur diese Warteschlange, und solange sie geöffnet ist, ist mindestens einer online. Kapazität je Agent: {concurrency}.',
  staffingShort:
    'Diese Prognose ist grob, denn erst mit zwei Wochen Verlauf lässt sie sich prüfen. Ausgewertete Tage: {days}.',
  staffingOld:
    'Der Verlauf endet am {day}. Seitdem wurde die Warteschlange kaum genutzt; die Prognose geht vom damaligen Volumen aus.',
  staffingChange:
    'Das Volumen hat sich seit {day} um {change} verändert. Die Prognose geht davon aus, dass es so bleibt.',
  staffingUnreliable: 'Diese Prognose ist unzuverlässig. In vergangenen Wochen lag sie pro Tag um {share} daneben.',
  staffingOneAtOnce:
    'Dieser Plan gibt jedem Agenten bis zu {concurrency} Chats gleichzeitig, bisher war es aber meist nur einer. Bleibt das so, brauchen Sie mehr Agenten: Senken Sie die Kapazität in den Einstellungen der Warteschlange.',
  staffingIdle:
    'Der Plan enthält {hours} geöffnete Stunden, in denen kein Chat erwartet wird. Ist die Warteschlange dann geschlossen, legen Sie ihre Geschäftszeiten fest.',
  staffingHandle: 'Mittlere Bearbeitungszeit: {time}',
  staffingPeak: 'Agenten zur Spitzenzeit',
  staffingOnline: 'Davon online: {n}',
  staffingChatHours: 'Planstunden für Chats',
  staffingTicketHours: 'Planstunden für Tickets',
  staffingTickets: 'Erwartete Tickets',
  staffingError: 'Bisheriger Fehler je halbe Stunde',
  staffingDayError: 'Je Tag: {share}',
  staffingBasisTitle: 'Grundlage der Prognose',
  staffingBasis: 'Ausgewertete Tage: {days}, von {since} bis {until}. Zeitzone: {zone}.',
  staffingPastConcurrency:
    'Gleichzeitige Chats je Agent: im Mittel {n}. Die Bearbeitungszeit enthält deren Verlangsamung bereits.',
  staffingAfterWork:
    'Arbeit nach einem Chat zählt nur, wenn die Warteschlange eine Nachbearbeitungszeit hat. Importierte Chats enthalten sie nicht.',
  staffingBacktest:
    'Vergangene Wochen, an denen das Verfahren geprüft wurde: {weeks}. Je halbe Stunde lag es um {error} daneben, und {share} der halben Stunden lagen im wahrscheinlichen Bereich.',
  staffingLeftOut: 'Nicht berücksichtigte Tage',
  staffingHoliday: 'Feiertag',
  staffingUnusualChats: 'Chats: {n}, sonst etwa {usual}',
  staffingUnusualTickets: 'Tickets: {n}, sonst etwa {usual}',
  staffingNoHistory:
    'In den letzten zwölf Wochen hat kein Agent einen Chat dieser Warteschlange beendet, deshalb gibt es keine Prognose.',
  staffingTime: 'Halbe Stunde',
  staffingChats: 'Erwartete Chats',
  staffingRange: 'Wahrscheinlicher Bereich (80 %)',
  staffingLow: 'Wahrscheinlich mindestens',
  staffingHigh: 'Wahrscheinlich höchstens',
  staffingAgents: 'Agenten online',
  staffingScheduled: 'Einzuplanende Agenten',
};
