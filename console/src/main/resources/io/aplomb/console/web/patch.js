// JSON Patch (RFC 6902) for the operations that the console sends: add, remove, replace.

/** Applies operations to a document in place and returns it; throws if a path is invalid. */
export function patched(document, operations) {
  let root = document;
  for (const {op, path, value} of operations) {
    if (path === '') {
      root = value;
      continue;
    }
    // RFC 6901, 4: ~1 before ~0.
    const keys = path.slice(1).split('/').map(key => key.replaceAll('~1', '/').replaceAll('~0', '~'));
    const last = keys.pop();
    const parent = keys.reduce((node, key) => node[key], root);
    if (parent === null || typeof parent !== 'object') throw new Error('no such path: ' + path);
    if (Array.isArray(parent)) {
      changeArray(parent, op, last === '-' ? parent.length : Number(last), value, path);
    } else if (op === 'remove') {
      delete parent[last];
    } else {
      parent[last] = value;
    }
  }
  return root;
}

function changeArray(array, op, index, value, path) {
  const end = op === 'add' ? array.length : array.length - 1;
  if (!Number.isInteger(index) || index < 0 || index > end) throw new Error('no such path: ' + path);
  if (op === 'add') array.splice(index, 0, value);
  else if (op === 'remove') array.splice(index, 1);
  else array[index] = value;
}
