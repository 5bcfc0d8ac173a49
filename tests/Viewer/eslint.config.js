import js from '@eslint/js';

const MARKUP_SINKS = ['innerHTML', 'outerHTML', 'insertAdjacentHTML', 'setHTMLUnsafe', 'createContextualFragment', 'srcdoc', 'write'];

export default [
    js.configs.recommended,
    {
        rules: {
            // The type checker finds undefined names.
            'no-undef': 'off',
            eqeqeq: 'error',
            'prefer-const': 'error',
            'no-eval': 'error',
            'no-new-func': 'error',
            'max-lines': ['error', 400],
            'max-lines-per-function': ['error', 60],
            'no-restricted-properties': ['error', ...MARKUP_SINKS.map(property => ({ property, message: 'Insert text as text.' }))],
        },
    },
];
