import type { Connection, FileRef } from '@parley/client';
import './gallery.css';
import { filesOf } from './files';
import { followEvents } from './followEvents';
import { down, x } from './conversationIcons';
import { cleft, cright } from './icons';
import type { Locale } from './locale';
import { directionOf } from './i18n';
import type { words as english } from './locales/gallery/en';
import { isPicture } from './picture';

const FILES = import.meta.glob<{ words: typeof english }>('./locales/gallery/*.ts');
/** How far a finger moves for the next picture. */
const SWIPE_PX = 50;

interface Gallery {
  language: Locale;
  first: FileRef;
  /** The conversation. Until its pictures are known, the first one is shown alone. */
  conv: string;
  connection: Connection;
  /** Returns the messages to it that the server has not stored yet. */
  unsent: () => readonly { files?: FileRef[] }[];
  /** Loads a picture and returns its address in this page. */
  load: (file: FileRef) => Promise<string>;
  /** Whether the browser's Back closes the dialog, which on a phone is as large as the page. */
  back?: boolean;
}

/**
 * Shows the pictures of a conversation in a dialog that covers the page. The arrow keys and swipes lead to the others.
 * The dialog closes when its picture is deleted. The result is settled when the dialog is closed.
 */
export async function openGallery({ language, first, conv, connection, unsent, load, back }: Gallery): Promise<void> {
  const { words } = await FILES[`./locales/gallery/${language}.ts`]!();
  const before = document.activeElement as HTMLElement | null;
  const ahead = directionOf(language) === 'rtl' ? -1 : 1;
  let files: readonly FileRef[] = [first];
  let at = 0;

  const dialog = make('dialog', 'gallery');
  const bar = make('div', 'gallery-bar');
  const name = make('bdi', 'grow cut');
  const place = make('span', 'meta num');
  const save = make('a', 'ib');
  const close = button(words.close, x, () => dialog.close());
  const frame = make('a', 'large');
  const previous = button(words.previous, ahead > 0 ? cleft : cright, () => go(-1));
  const next = button(words.next, ahead > 0 ? cright : cleft, () => go(1));
  label(save, words.download, down);
  Object.assign(frame, { target: '_blank', rel: 'noopener' });
  bar.append(name, place, save, close);
  dialog.append(bar, previous, frame, next);

  function count(): void {
    place.textContent = files.length > 1 ? `${at + 1} / ${files.length}` : '';
    previous.disabled = at === 0;
    next.disabled = at === files.length - 1;
  }

  function go(step: number): void {
    at = Math.min(files.length - 1, Math.max(0, at + step));
    const file = files[at]!;
    name.textContent = file.name;
    dialog.setAttribute('aria-label', file.name);
    count();
    frame.replaceChildren();
    for (const link of [frame, save]) link.removeAttribute('href');
    load(file).then(
      (src) => {
        if (files[at]!.hash !== file.hash) return;
        frame.href = save.href = src;
        save.download = file.name;
        frame.replaceChildren(Object.assign(make('img'), { src, alt: file.name }));
      },
      () => files[at]!.hash === file.hash && frame.replaceChildren(words.failed),
    );
  }

  dialog.addEventListener('keydown', (e) => {
    e.stopPropagation(); // the keys of the page behind have other meanings
    const step = { ArrowRight: ahead, ArrowLeft: -ahead }[e.key];
    if (step) go(step);
  });
  let from = 0;
  dialog.addEventListener('touchstart', (e) => void (from = e.touches[0]!.clientX), { passive: true });
  dialog.addEventListener('touchend', (e) => {
    const moved = e.changedTouches[0]!.clientX - from;
    if (Math.abs(moved) > SWIPE_PX) go(moved < 0 ? ahead : -ahead);
  });
  dialog.addEventListener('click', (e) => e.target === dialog && dialog.close());
  document.body.append(dialog);
  dialog.showModal();
  if (back) closeOnBack(dialog);
  go(0);
  const closed = new Promise((done) => dialog.addEventListener('close', done));
  const stop = followEvents(connection, conv, (events) => {
    const shown = ({ hash }: FileRef) => hash === files[at]!.hash;
    const found = filesOf(events ?? []).filter(isPicture);
    const there = found.findIndex(shown);
    if (there >= 0) {
      [files, at] = [found, there];
      count();
    } else if (!events || !unsent().some((message) => message.files?.some(shown))) dialog.close();
  });
  await closed;
  stop();
  dialog.remove();
  before?.focus();
}

/** Adds an entry to the browser's history that lasts as long as the dialog is open. */
function closeOnBack(dialog: HTMLDialogElement): void {
  history.pushState(history.state, '');
  let entered = true;
  const left = () => {
    entered = false;
    dialog.close();
  };
  addEventListener('popstate', left, { once: true });
  dialog.addEventListener('close', () => {
    removeEventListener('popstate', left);
    if (entered) history.back();
  });
}

function make<K extends keyof HTMLElementTagNameMap>(tag: K, className = ''): HTMLElementTagNameMap[K] {
  return Object.assign(document.createElement(tag), { className });
}

/** An icon with a name. The icons are constants and never contain user input. */
function label(element: HTMLElement, name: string, icon: string): void {
  element.innerHTML = `<svg class="i" viewBox="0 0 24 24" aria-hidden="true">${icon}</svg>`;
  element.setAttribute('aria-label', name);
  element.title = name;
}

function button(name: string, icon: string, press: () => void): HTMLButtonElement {
  const made = Object.assign(make('button', 'ib'), { type: 'button', onclick: press });
  label(made, name, icon);
  return made;
}
