export const words = {
  whatIf: 'Co by było, gdyby',
  whatIfMeans:
    'Odtwarza dawne czaty ze wszystkimi niezapisanymi zmianami. Zgłoszenia nie są odtwarzane. Nic nie jest zapisywane.',
  replayPeriod: 'Okres do odtworzenia',
  replayPeriods: {
    hour: 'Ostatnia godzina',
    day: 'Ostatnie 24 godziny',
    week: 'Ostatnie 7 dni',
    month: 'Ostatnie 30 dni',
  },
  replayOnlyQueue: 'Tylko ta kolejka i jej przepełnienie',
  startReplay: 'Odtwórz',
  stopReplay: 'Zatrzymaj',
  simulating: 'Trwa symulacja…',
  replayNeedsValid: 'Najpierw uzupełnij lub popraw formularz.',
  replayOutdated: 'Zmiany lub okres są teraz inne. Odtwórz ponownie, aby zobaczyć skutek.',
  replayedCustomers: 'Klienci z',
  replayedAll: 'Wszystkie kolejki',
  replayedChats: 'Czaty: {n}',
  replayCases: {
    actual: 'Faktycznie',
    unchanged: 'Bez zmian',
    changed: 'Ze zmianami',
  },
  replayFigures: {
    mean_wait_ms: 'Średni czas oczekiwania',
    p90_wait_ms: '90 % czekało najwyżej',
    service_level: 'Poziom obsługi',
    abandonment: 'Porzucone',
    occupancy: 'Obłożenie',
    tickets: 'Zostawili zgłoszenie',
    automatic: 'Zakończone przez regułę lub program',
    waiting: 'Nadal czekali na końcu',
  },
  replayFits: {
    good: 'Bez zmian symulacja jest bliska rzeczywistości.',
    fair: 'Bez zmian symulacja nieco odbiega od rzeczywistości. Porównaj obie symulacje ze sobą.',
    poor: 'Bez zmian symulacja mocno odbiega od rzeczywistości, więc nie polegaj na niej. Ustawienia mogły być wtedy inne albo czaty przypisywano ręcznie.',
  },
  replayHidden:
    'Niektórzy konsultanci dostają też czaty z kolejek, które nie są odtwarzane, więc czasy oczekiwania mogą być zaniżone.',
  staffingTarget: 'Poziom obsługi',
  staffingWithin: 'Przyjęte w ciągu',
  staffingOwnLimit: 'Limit kolejki',
  staffingSave: 'Zapisz jako CSV',
  staffingSaveAll: 'Zapisz wszystkie kolejki jako CSV',
  staffingNextWeek: 'Konsultanci potrzebni w przyszłym tygodniu',
  staffingMeans:
    'Przy tylu konsultantach {share} czatów zostanie przyjętych w ciągu {within}. Obsługują tylko tę kolejkę i przyjmują od razu. Dolicz czas na przerwy i nieobecności.',
  staffingBasis:
    'Dni historii: {days}. Średni czas obsługi: {handle}. Jednoczesne czaty na konsultanta: {concurrency}. Strefa czasowa: {zone}.',
  staffingNoHistory:
    'W ostatnich czterech tygodniach żaden konsultant nie zakończył czatu z tej kolejki, więc nie ma prognozy.',
  staffingTime: 'Pół godziny',
  staffingChats: 'Oczekiwane czaty',
  staffingAgents: 'Potrzebni konsultanci',
  staffingDay: 'Oczekiwane czaty: {chats}. Najwięcej konsultantów: {agents}. Godziny pracy: {hours}.',
};
