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
  slowdown: 'Spowolnienie na kolejny czat',
  slowdownUsual: '{share} (typowe)',
  slowdownMeans: 'Każdy kolejny czat wydłuża wszystkie czaty konsultanta o tę część.',
  replayBetter: 'Lepiej',
  replayWorse: 'Gorzej',
  startReplay: 'Odtwórz',
  stopReplay: 'Zatrzymaj',
  simulating: 'Trwa symulacja…',
  replayNeedsValid: 'Najpierw uzupełnij lub popraw formularz.',
  replayOutdated: 'Zmiany lub opcje są teraz inne. Odtwórz ponownie, aby zobaczyć skutek.',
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
    mean_handle_ms: 'Średni czas obsługi',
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
    poor: 'Bez zmian symulacja mocno odbiega od rzeczywistości, więc nie polegaj na niej.',
  },
  replayReasons: {
    imported:
      'Czaty pochodzą z importu. Dostępność konsultantów jest szacowana, a w poprzednim produkcie mogły obowiązywać inne priorytety, godziny pracy lub reguły.',
    settings_changed: 'Od tego czasu zmieniono ustawienia, członków lub reguły. Symulacja używa obecnych.',
    assigned_by_hand: 'Niektóre czaty pobrano lub przypisano ręcznie. Symulacja rozdziela wszystkie automatycznie.',
    hidden_queues:
      'Niektórzy konsultanci dostają też czaty z kolejek, które nie są odtwarzane, więc czasy oczekiwania mogą być zaniżone.',
    few_chats: 'Czatów jest tak mało, że pojedyncze zmieniają wyniki.',
    estimates: 'Od tego czasu nic się nie zmieniło. Różnica wynika z szacunków, na przykład cierpliwości klientów.',
  },
  replayImport: 'Oszacowane na podstawie importu',
  replayImportAway:
    'Konsultant z wolnym miejscem jest uznawany za nieobecnego, gdy klient czeka w jednej z jego kolejek.',
  replayImportLimits:
    'Konsultanci mają takie kolejki i limity jak wtedy (czaty naraz: {limits}). Limity i członkowie, których zmienisz, obowiązują zgodnie z Twoimi ustawieniami.',
  replayLimitRange: 'od {from} do {to}',
  replayImportAfterWork:
    'Niezarejestrowana praca po czacie jest szacowana z tygodnia przed odtwarzanym okresem, gdy trwała średnio {time}.',
  replayImportNoAfterWork:
    'Tydzień przed odtwarzanym okresem ma za mało danych, by oszacować niezarejestrowaną pracę po czatach. Zmiana zwiększająca obciążenie może wyglądać zbyt korzystnie.',
  staffingTarget: 'Poziom obsługi',
  staffingOwnGoal: 'Według kolejki',
  staffingWithin: 'Przyjęte w ciągu',
  staffingOwnLimit: 'Według kolejki',
  staffingSave: 'Eksportuj CSV',
  staffingSaveAll: 'Eksportuj wszystkie kolejki',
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
