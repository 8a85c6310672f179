import type { Reports } from './.';

export const words: Reports = {
  figure: 'Kennzahl',
  period: 'Zeitraum',
  firstDay: 'Erster Tag',
  lastDay: 'Letzter Tag',
  groupedBy: 'Anzeigen nach',
  everyAgent: 'Alle Agenten',
  limitOfLevel: 'Frist',
  limitOfQueue: 'Die jeder Warteschlange',
  abandonedChats: 'Abgebrochene Chats',
  allAbandonedCount: 'Alle zählen',
  abandonedFrom: 'Zählen ab {time}',
  noAbandonedCount: 'Keine zählen',
  hoursCounted: 'Gezählte Zeit',
  allHours: 'Rund um die Uhr',
  businessHoursOnly: 'Nur Geschäftszeiten',
  saveReport: 'Als CSV speichern',
  notOver: 'noch nicht vorbei',
  messagesOfOne: 'Nachrichten: {n}',
  moreBehind: 'Mehr anzeigen',
  answeredAfter: 'nach {time} angenommen',
  abandonedAfter: 'nach {time} abgebrochen',
  solvedHasNoConversation: 'Eine gelöste Frage beginnt kein Gespräch, deshalb lässt sich keines öffnen.',
  countsOfArticles: 'Ansehen, welche Artikel Fragen gelöst haben',
  wholeTime: 'Insgesamt',
  noGroup: 'ohne',
  nothingCounted: 'In diesem Zeitraum ist nichts geschehen.',
  endsBefore: 'Der letzte Tag liegt vor dem ersten.',
  tooManyRows:
    'Dieser Bericht hätte {n} Zeilen, möglich sind {most}. Wählen Sie einen kürzeren Zeitraum oder längere Abschnitte.',
  partialReport: 'Ein Teil des Clusters hat nicht geantwortet. Die Zahlen können zu niedrig sein.',
  zoneOfReport: 'Zeiten gelten für {zone}.',
  totalFromQueue: 'Der Gesamtwert enthält die Zeit vor der Zuweisung, die Zeilen der einzelnen Personen nicht.',
  statesTooLong: 'Der Status der Agenten wird für höchstens 31 Tage angezeigt. Einen kürzeren Zeitraum wählen.',
  nobodySignedIn: 'Kein Agent war angemeldet.',
  stateColumns: { from: 'Von', until: 'Bis', state: 'Status', reason: 'Grund', seconds: 'Dauer (s)' } as Record<
    string,
    string
  >,
  figureNames: {
    volume: 'Gespräche',
    waiting: 'Wartezeit',
    service_level: 'Servicelevel',
    abandoned: 'Abgebrochen',
    first_response: 'Erste Antwort',
    handling: 'Bearbeitungszeit',
    resolution: 'Zeit bis zur Lösung',
    messages: 'Länge in Nachrichten',
    reopened: 'Wieder geöffnet',
    transfers: 'Weiterleitungen',
    satisfaction: 'Zufriedenheit',
    deflected: 'Durch Artikel gelöst',
    states: 'Status der Agenten',
  },
  figureMeans: {
    volume: 'Gespräche, die begonnen haben: Chats und Tickets.',
    waiting:
      'Wie lange Kunden in Chats auf den ersten Agenten gewartet haben. Ein Chat zählt einmal, sobald er diesen Agenten bekommt, in der Warteschlange, in der er gewartet hat.',
    service_level:
      'Chats, die ihren ersten Agenten innerhalb der Frist bekommen haben, als Anteil an allen, die einen bekommen haben oder abgebrochen wurden. Die Frist ist „Antwort innerhalb von“ der jeweiligen Warteschlange, wenn Sie keine andere wählen.',
    abandoned:
      'Chats, die endeten, bevor ein Agent sie hatte, als Anteil an diesen und denen, die einen Agenten bekommen haben.',
    first_response:
      'Wie lange Kunden in Chats auf die erste Nachricht eines Agenten gewartet haben, seit der Chat in einer Warteschlange stand oder der Kunde ihn wieder geöffnet hat. Notizen und Bots zählen nicht. Bei einem einzelnen Agenten zählt auch die Zeit vor der Zuweisung nicht.',
    handling:
      'Wie lange ein Agent ein Gespräch hatte, bis es endete, geparkt oder weitergeleitet wurde oder in die Warteschlange zurückging. Jedes Mal zählt für sich.',
    resolution:
      'Zeit vom Beginn eines Gesprächs oder seiner letzten Wiederöffnung bis zum Ende. Gespräche, die kein Agent hatte, zählen nicht.',
    messages:
      'Nachrichten des Kunden und der Agenten vom Beginn eines Gesprächs bis zum Ende, und nach einer Wiederöffnung von Neuem. Notizen zählen nicht, ebenso wenig Gespräche, die kein Agent hatte.',
    reopened:
      'Gespräche, die nach ihrem Ende wieder geöffnet wurden, verglichen mit denen, die in derselben Zeit endeten.',
    transfers:
      'Wie oft Gespräche an eine andere Warteschlange oder direkt an einen anderen Agenten gingen. Nach Agent: wer das Gespräch vorher hatte.',
    satisfaction:
      'Gute Bewertungen als Anteil an allen. Ein Gespräch zählt einmal, mit seiner letzten Bewertung, zur Zeit der ersten.',
    deflected:
      'Fragen, die ein vorgeschlagener Artikel gelöst hat, als Anteil an diesen und allen begonnenen Gesprächen. Eine Frage zählt in der Warteschlange ihres Kanals.',
    states:
      'Wann Agenten Gespräche angenommen haben, keine angenommen haben, in der Pause oder am Telefon waren. Den Rest des Tages waren sie offline.',
  },
  periods: {
    today: 'Heute',
    yesterday: 'Gestern',
    week: 'Letzte 7 Tage',
    month: 'Letzte 30 Tage',
    year: 'Letzte 12 Monate',
    days: 'Gewählte Tage',
  },
  groupNames: {
    '15m': '15 Minuten',
    hour: 'Stunde',
    day: 'Tag',
    week: 'Woche',
    month: 'Monat',
    hours: 'Uhrzeit',
    queue: 'Warteschlange',
    agent: 'Agent',
    topic: 'Thema',
    label: 'Label',
    style: 'Art',
  },
  styleNames: {
    live: 'Live',
    live_return: 'Live mit Rückkehr',
    messaging: 'Messaging',
    ticket: 'Ticket',
  },
  columnNames: {
    count: 'Anzahl',
    of: 'Von',
    inTime: 'Rechtzeitig',
    notInTime: 'Zu spät oder abgebrochen',
    good: 'Gut',
    notGood: 'Nicht gut',
    share: 'Anteil',
    mean: 'Mittelwert',
    median: 'Median',
    p90: '90 % innerhalb',
    longest: 'Längste',
  },
};
