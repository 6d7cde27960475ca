// The htmx swap style "morph" updates an element in place. It changes attributes but never a control's state, so the focus, typed
// text, ticks and open <details> survive a refresh.
(() => {
  const isElement = node => node.nodeType === Node.ELEMENT_NODE;

  // Only nodes with the same key are updated into each other. A tick therefore never passes to a checkbox with another value.
  const keyOf = node => {
    if (!isElement(node)) return node.nodeName;
    const names = ['id', 'name', 'type', 'action'];
    if (node.matches('[type=checkbox], [type=radio]')) names.push('value');
    return JSON.stringify([node.nodeName, ...names.map(name => node.getAttribute(name))]);
  };

  // A container without an id, such as a table row, is recognised by what it contains.
  const contentKeysOf = node =>
    isElement(node) ? [...node.querySelectorAll('[id], form, [type=checkbox]')].map(inner => keyOf(node) + keyOf(inner)) : [];

  // Maps each fresh node to the current node that it updates: first by content, then by order.
  const pairNodes = (currentNodes, freshNodes) => {
    const pairs = new Map();
    const unpaired = new Set(currentNodes);
    for (const keysOf of [contentKeysOf, node => [keyOf(node)]]) {
      const candidates = new Map();
      for (const node of unpaired) {
        for (const key of keysOf(node)) {
          if (!candidates.has(key)) candidates.set(key, []);
          candidates.get(key).push(node);
        }
      }
      for (const fresh of freshNodes.filter(node => !pairs.has(node))) {
        for (const key of keysOf(fresh)) {
          const current = candidates.get(key)?.find(node => unpaired.has(node));
          if (!current) continue;
          pairs.set(fresh, current);
          unpaired.delete(current);
          break;
        }
      }
    }
    return {pairs, unpaired};
  };

  const morphAttributes = (current, fresh) => {
    for (const name of new Set([...current.getAttributeNames(), ...fresh.getAttributeNames()])) {
      const value = fresh.getAttribute(name);
      if (['open', 'aria-invalid', 'aria-busy'].includes(name) || value === current.getAttribute(name)) continue;
      if (value === null) current.removeAttribute(name);
      else current.setAttribute(name, value);
    }
  };

  const morphChildren = (current, fresh) => {
    const freshNodes = [...fresh.childNodes];
    const {pairs, unpaired} = pairNodes([...current.childNodes], freshNodes);
    // An error that console.js has put into a form is not part of the server's page.
    for (const node of unpaired) if (!node.matches?.('.form-problem')) node.remove();
    let position = current.firstChild;
    for (const node of freshNodes) {
      while (position?.matches?.('.form-problem')) position = position.nextSibling;
      const kept = pairs.get(node);
      if (kept === position) position = position.nextSibling;
      else current.insertBefore(kept ?? node, position);
      if (kept) morph(kept, node);
    }
  };

  const morph = (current, fresh) => {
    if (current.isEqualNode(fresh)) return;
    if (!isElement(current)) {
      current.nodeValue = fresh.nodeValue;
    } else if (current.getAttribute('data-live') !== 'no') {
      morphAttributes(current, fresh);
      morphChildren(current, fresh);
    }
  };

  htmx.defineExtension('morph', {
    isInlineSwap: style => style === 'morph',
    handleSwap(style, target, fragment) {
      if (style !== 'morph') return false;
      const focused = document.activeElement;
      if (fragment.firstElementChild) morph(target, fragment.firstElementChild);
      // An element loses the focus when it is moved.
      if (focused?.isConnected && focused !== document.activeElement) focused.focus({preventScroll: true});
      // The target itself is not processed again, because htmx would drop its queued request.
      for (const element of target.querySelectorAll('[hx-get]')) htmx.process(element);
      return [];
    },
  });
})();
