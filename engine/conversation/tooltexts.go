package conversation

// The automatic texts about tools and codes, in the languages of the widget.

const confirmText = `Please confirm:
[de]
Bitte bestätigen Sie:
[es]
Confirme, por favor:
[fr]
Veuillez confirmer :
[pl]
Potwierdź:
[ar]
يرجى التأكيد:`

const confirmLabel = `Confirm
[de]
Bestätigen
[es]
Confirmar
[fr]
Confirmer
[pl]
Potwierdzam
[ar]
تأكيد`

const declineLabel = `No
[de]
Nein
[es]
No
[fr]
Non
[pl]
Nie
[ar]
لا`

const withdrawLabel = `Withdraw request
[de]
Anfrage zurückziehen
[es]
Retirar solicitud
[fr]
Retirer la demande
[pl]
Wycofaj prośbę
[ar]
سحب الطلب`

const pressButtonText = `To confirm, please press the button.
[de]
Zum Bestätigen drücken Sie bitte die Schaltfläche.
[es]
Para confirmar, pulse el botón.
[fr]
Pour confirmer, veuillez appuyer sur le bouton.
[pl]
Aby potwierdzić, naciśnij przycisk.
[ar]
للتأكيد، يرجى الضغط على الزر.`

const toolDoneText = `Done:
[de]
Erledigt:
[es]
Hecho:
[fr]
C’est fait :
[pl]
Gotowe:
[ar]
تم:`

const toolCancelledText = `This change was not made.
[de]
Diese Änderung wurde nicht vorgenommen.
[es]
Este cambio no se ha realizado.
[fr]
Cette modification n’a pas été effectuée.
[pl]
Ta zmiana nie została wprowadzona.
[ar]
لم يُجرَ هذا التغيير.`

const toolCustomerChangedText = `Your e-mail address or sign-in has changed, so the change that you asked for was not made.
[de]
Ihre E-Mail-Adresse oder Anmeldung hat sich geändert. Die gewünschte Änderung wurde deshalb nicht vorgenommen.
[es]
Su dirección de correo o su sesión ha cambiado, por lo que no se ha realizado el cambio que pidió.
[fr]
Votre adresse e-mail ou votre connexion a changé. La modification demandée n’a donc pas été effectuée.
[pl]
Twój adres e-mail lub logowanie się zmieniły, więc zamówiona zmiana nie została wprowadzona.
[ar]
تغيّر عنوان بريدك الإلكتروني أو تسجيل دخولك، لذلك لم يُجرَ التغيير الذي طلبته.`

const toolRepeatedText = `You have asked for this before. A person will check it and answer you here.
[de]
Sie haben das schon einmal angefragt. Ein Mensch prüft es und antwortet Ihnen hier.
[es]
Ya lo había solicitado antes. Una persona lo comprobará y le responderá aquí.
[fr]
Vous l’avez déjà demandé. Une personne va le vérifier et vous répondra ici.
[pl]
Ta prośba została już złożona. Sprawdzi ją człowiek i odpowie tutaj.
[ar]
سبق أن طلبت ذلك. سيتحقق شخص من الأمر ويرد عليك هنا.`

const oldButtonText = `That button has expired or was already used.
[de]
Diese Schaltfläche ist abgelaufen oder wurde schon verwendet.
[es]
Ese botón ha caducado o ya se ha usado.
[fr]
Ce bouton a expiré ou a déjà été utilisé.
[pl]
Ten przycisk wygasł lub został już użyty.
[ar]
انتهت صلاحية هذا الزر أو استُخدم من قبل.`

const toolApprovalText = `A person has to approve this first, and will answer you here.
[de]
Ein Mensch muss das erst freigeben und antwortet Ihnen hier.
[es]
Una persona tiene que aprobarlo primero y le responderá aquí.
[fr]
Une personne doit d’abord l’approuver et vous répondra ici.
[pl]
Najpierw musi to zatwierdzić człowiek, który odpowie tutaj.
[ar]
يجب أن يوافق شخص على ذلك أولًا، وسيرد عليك هنا.`

const toolFailedText = `That has not worked. A person will take over and answer you here.
[de]
Das hat nicht geklappt. Ein Mensch übernimmt und antwortet Ihnen hier.
[es]
No ha funcionado. Una persona le atenderá y le responderá aquí.
[fr]
Cela n’a pas fonctionné. Une personne va prendre le relais et vous répondra ici.
[pl]
To się nie udało. Rozmowę przejmie człowiek i odpowie tutaj.
[ar]
لم ينجح ذلك. سيتابع معك شخص ويرد عليك هنا.`

const toolUnknownText = `We do not know yet whether that has worked. A person will check it and answer you.
[de]
Wir wissen noch nicht, ob das geklappt hat. Ein Mensch prüft es und antwortet Ihnen.
[es]
Aún no sabemos si ha funcionado. Una persona lo comprobará y le responderá.
[fr]
Nous ne savons pas encore si cela a fonctionné. Une personne va le vérifier et vous répondra.
[pl]
Nie wiemy jeszcze, czy to się udało. Sprawdzi to człowiek i odpowie.
[ar]
لا نعرف بعد إن كان ذلك قد نجح. سيتحقق شخص من الأمر ويرد عليك.`

const askAddressText = `To confirm that it is you, we will send you a code. What is your e-mail address?
[de]
Zur Bestätigung Ihrer Identität senden wir Ihnen einen Code. Wie lautet Ihre E-Mail-Adresse?
[es]
Para confirmar su identidad le enviaremos un código. ¿Cuál es su dirección de correo?
[fr]
Pour confirmer votre identité, nous allons vous envoyer un code. Quelle est votre adresse e-mail ?
[pl]
Aby potwierdzić Twoją tożsamość, wyślemy Ci kod. Jaki jest Twój adres e-mail?
[ar]
لتأكيد هويتك سنرسل إليك رمزًا. ما عنوان بريدك الإلكتروني؟`

const askCodeText = `Please enter the six-digit code that we have sent to {address}. For a new code, write your e-mail address.
[de]
Bitte geben Sie den sechsstelligen Code ein, den wir an {address} gesendet haben. Für einen neuen Code schreiben Sie Ihre E-Mail-Adresse.
[es]
Escriba el código de seis cifras que hemos enviado a {address}. Para recibir otro, escriba su dirección de correo.
[fr]
Saisissez le code à six chiffres que nous avons envoyé à {address}. Pour un nouveau code, écrivez votre adresse e-mail.
[pl]
Wpisz sześciocyfrowy kod wysłany na adres {address}. Aby dostać nowy kod, napisz swój adres e-mail.
[ar]
أدخل الرمز المكوّن من ستة أرقام الذي أرسلناه إلى {address}. للحصول على رمز جديد، اكتب عنوان بريدك الإلكتروني.`

const codeWrongText = `That code is wrong. Please try again.
[de]
Dieser Code ist falsch. Bitte versuchen Sie es noch einmal.
[es]
Ese código es incorrecto. Inténtelo de nuevo.
[fr]
Ce code est incorrect. Veuillez réessayer.
[pl]
Ten kod jest nieprawidłowy. Spróbuj ponownie.
[ar]
هذا الرمز غير صحيح. حاول مرة أخرى.`

const codeExpiredText = `That code has expired. For a new one, write your e-mail address.
[de]
Dieser Code ist abgelaufen. Für einen neuen schreiben Sie Ihre E-Mail-Adresse.
[es]
Ese código ha caducado. Para recibir otro, escriba su dirección de correo.
[fr]
Ce code a expiré. Pour en recevoir un nouveau, écrivez votre adresse e-mail.
[pl]
Ten kod wygasł. Aby dostać nowy, napisz swój adres e-mail.
[ar]
انتهت صلاحية هذا الرمز. للحصول على رمز جديد، اكتب عنوان بريدك الإلكتروني.`

const unverifiedText = `That code is wrong too. A person will take over and answer you here.
[de]
Auch dieser Code ist falsch. Ein Mensch übernimmt und antwortet Ihnen hier.
[es]
Ese código también es incorrecto. Una persona le atenderá y le responderá aquí.
[fr]
Ce code est lui aussi incorrect. Une personne va prendre le relais et vous répondra ici.
[pl]
Ten kod też jest nieprawidłowy. Rozmowę przejmie człowiek i odpowie tutaj.
[ar]
هذا الرمز غير صحيح أيضًا. سيتابع معك شخص ويرد عليك هنا.`

const codeNotSentText = `We could not send the code. A person will take over and answer you here.
[de]
Wir konnten den Code nicht senden. Ein Mensch übernimmt und antwortet Ihnen hier.
[es]
No hemos podido enviar el código. Una persona le atenderá y le responderá aquí.
[fr]
Nous n’avons pas pu envoyer le code. Une personne va prendre le relais et vous répondra ici.
[pl]
Nie udało się wysłać kodu. Rozmowę przejmie człowiek i odpowie tutaj.
[ar]
تعذر إرسال الرمز. سيتابع معك شخص ويرد عليك هنا.`
