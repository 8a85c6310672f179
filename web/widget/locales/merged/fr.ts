export const words = {
  elsewhere: 'Nous avons regroupé ce chat avec votre autre conversation, où nous vous répondrons',
  byEmail: 'Nous avons regroupé ce chat avec votre autre demande et répondrons par e-mail',
  open: 'Aller à cette conversation',
  undone: 'Cette conversation continue ici',
};
