/** The elements for data: names and texts of people, and times. */
const DATA = ':is(bdi, time, [dir=auto]:not(input, textarea)):not([translate])';

/**
 * Allows browsers to translate a page whose texts change, except its data, which is marked as soon as it is in the
 * page.
 *
 * A translator replaces a text node by its own element. Preact and React continue to write to the old node, and fail
 * when they remove it or insert something before it. So the node is put back beside that element, empty, and the
 * element is removed when the text changes.
 */
export function allowTranslation(page: Document): void {
  const translated = new WeakMap<Node, { by: Element; text: string }>();
  const originals = new WeakMap<Node, Text>();

  const mark = (root: ParentNode) => {
    for (const data of root.querySelectorAll(DATA)) data.setAttribute('translate', 'no');
  };
  mark(page);
  const observer = new MutationObserver((changes) => {
    for (const change of changes) {
      if (change.addedNodes.length > 0) mark(change.target as Element);
      if (change.type === 'characterData') drop(change.target);
      for (const node of change.removedNodes) {
        const by = node instanceof Text ? translationOf(change) : undefined;
        if (by && !node.isConnected) keep(node as Text, by);
        else if (!node.isConnected) drop(node);
        const original = originals.get(node);
        // The visitor wants to see the original text again.
        if (original?.data === '') original.data = translated.get(original)?.text ?? '';
      }
    }
    observer.takeRecords(); // changes made here
  });

  function translationOf({ addedNodes, previousSibling, nextSibling }: MutationRecord): Element | undefined {
    return [...addedNodes, previousSibling, nextSibling].find(
      (node): node is Element => node?.nodeName === 'FONT' && node.isConnected && !originals.has(node),
    );
  }

  function keep(node: Text, by: Element): void {
    translated.set(node, { by, text: node.data });
    originals.set(by, node);
    node.data = '';
    by.after(node);
  }

  function drop(node: Node): void {
    translated.get(node)?.by.remove();
    translated.delete(node);
  }

  observer.observe(page, { childList: true, characterData: true, subtree: true });
}
