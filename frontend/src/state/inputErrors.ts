import { languages, type Message, sourceLanguage, textsIn } from '@/lib/i18n';
import { dismissMessages, toast } from './toasts';

/** Shows an error from an input handler outside React, in the interface's language. */
export function showInputError(text: Message): { message: string; dismiss: () => void } {
  const language = languages.find(({ tag }) => tag === document.documentElement.lang)?.tag ?? sourceLanguage;
  const message = text(textsIn(language));
  toast({ tone: 'bad', message });
  return {
    message,
    dismiss: () => {
      dismissMessages(message);
    },
  };
}
