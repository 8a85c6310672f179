export const words = {
  elsewhere: 'Połączyliśmy ten czat z Twoją drugą rozmową i tam odpowiemy',
  byEmail: 'Połączyliśmy ten czat z Twoim drugim zgłoszeniem i odpowiemy e-mailem',
  open: 'Przejdź do tej rozmowy',
  undone: 'Ta rozmowa toczy się dalej tutaj',
};
