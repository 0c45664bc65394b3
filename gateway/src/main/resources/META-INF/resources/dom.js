/** Creates and updates DOM elements. Strings always become text nodes, so user input is never parsed as HTML. */

/** The attribute that identifies an element among its siblings. */
const KEY = 'data-key';

/**
 * Creates an element with these children. Strings become text nodes.
 * @param {string} tag the tag name with optional classes, as in "li.alert"
 * @param {...(Node|string|null|Array<Node>)} children
 * @return {!Element}
 */
export function element(tag, ...children) {
  const [name, ...classes] = tag.split('.');
  const made = document.createElement(name);
  if (classes.length > 0) {
    made.className = classes.join(' ');
  }
  made.append(...children.flat().filter((child) => child !== null));
  return made;
}

/**
 * Creates an SVG element.
 * @param {string} tag
 * @param {...!Element} children
 * @return {!Element}
 */
export function drawing(tag, ...children) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  made.append(...children);
  return made;
}

/**
 * Sets these attributes on an element, and returns it.
 * @param {!Element} made
 * @param {!Object<string, string>} attributes
 * @return {!Element}
 */
export function having(made, attributes) {
  Object.entries(attributes).forEach(([name, value]) => made.setAttribute(name, value));
  return made;
}

/**
 * Updates the old tree to match the fresh one with minimal changes, which preserves the user's text
 * selection and expanded sections.
 * @param {!Element} old
 * @param {!Element} fresh
 */
export function become(old, fresh) {
  if (old.isEqualNode(fresh)) {
    return;
  }
  for (const name of old.getAttributeNames()) {
    if (!fresh.hasAttribute(name) && name !== 'open') {
      old.removeAttribute(name);
    }
  }
  for (const name of fresh.getAttributeNames()) {
    old.setAttribute(name, fresh.getAttribute(name));
  }
  const wanted = [...fresh.childNodes];
  move(old, wanted);
  while (old.childNodes.length > wanted.length) {
    old.lastChild.remove();
  }
  wanted.forEach((child, i) => {
    const known = old.childNodes[i];
    if (known === undefined) {
      old.append(child);
    } else if (known instanceof Element && child instanceof Element && known.tagName === child.tagName) {
      become(known, child);
    } else if (!known.isEqualNode(child)) {
      known.replaceWith(child);
    }
  });
}

/**
 * Moves children that have a key to their new positions, so that each keeps its state when others are inserted before it.
 * @param {!Element} old
 * @param {!Array<!Node>} wanted
 */
function move(old, wanted) {
  const known = new Map([...old.children].filter((child) => child.hasAttribute(KEY)).map((child) => [child.getAttribute(KEY), child]));
  wanted.forEach((child, i) => {
    const key = child instanceof Element ? child.getAttribute(KEY) : null;
    const here = old.childNodes[i] || null;
    if (key !== null && known.get(key) !== here) {
      old.insertBefore(known.get(key) || child.cloneNode(true), here);
    }
  });
}
