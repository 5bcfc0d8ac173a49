using System.Text;

namespace SimGraph.Hosting.Model.Syntax;

/// <summary>Splits a command line as a shell does.</summary>
internal static class ShellWords
{
    /// <summary>Splits at white space. Operators are ordinary characters, and the values of variables are not split.</summary>
    public static List<string> Split(string text, SourceLine line, Interpolation? variables = null) =>
        Read(text, line, variables, isScript: false) is [var words] ? words : [];

    /// <summary>Returns the simple commands of a script, whatever operators connect them. Redirections are left out.</summary>
    public static List<List<string>> SplitScript(string text, SourceLine line, Interpolation variables) =>
        Read(text, line, variables, isScript: true);

    /// <summary>Returns the script of a command such as <c>sh -c SCRIPT</c>, or null for another command.</summary>
    public static string? ScriptOf(IReadOnlyList<string> words) =>
        words is [var shell, ['-', .., 'c'], var script, ..] && Path.GetFileName(shell) is "sh" or "bash" or "ash" or "dash"
            ? script : null;

    private static List<List<string>> Read(string text, SourceLine line, Interpolation? variables, bool isScript)
    {
        List<List<string>> commands = [[]];
        StringBuilder? word = null;
        char quote = '\0';
        bool isRedirection = false;
        for (int i = 0; i < text.Length; i++)
        {
            char next = text[i];
            if (quote == '\0' ? next is '"' or '\'' : next == quote)
            {
                quote = quote == '\0' ? next : '\0';
                word ??= new StringBuilder();
            }
            else if (next == '\\' && quote != '\'' && i + 1 < text.Length && (quote == '\0' || text[i + 1] is '"' or '\\' or '$' or '\n'))
            {
                word = text[++i] == '\n' ? word : (word ?? new StringBuilder()).Append(text[i]);
            }
            else if (next == '$' && quote != '\'' && variables is not null)
            {
                string value = variables.ReadReference(text, ref i, line);
                foreach (char letter in value)
                {
                    Add(letter, splits: isScript && quote == '\0');
                }
            }
            else if (isScript && quote == '\0' && next == '#' && word is null)
            {
                i = text.IndexOf('\n', i) is >= 0 and var end ? end - 1 : text.Length;
            }
            else if (isScript && quote == '\0' && (next is '<' or '>' || (next == '&' && isRedirection && word is null)))
            {
                word = word?.ToString() is "1" or "2" ? null : word;
                EndWord();
                isRedirection = true;
            }
            else if (isScript && quote == '\0' && next is ';' or '&' or '|' or '\n')
            {
                EndWord();
                commands.Add([]);
            }
            else
            {
                Add(next, splits: quote == '\0');
            }
        }

        EndWord();
        return quote == '\0' ? commands.FindAll(static words => words.Count > 0)
            : throw line.Error($"a {quote} is not closed in {Spelling.Quote(text)}");

        void Add(char letter, bool splits)
        {
            if (splits && char.IsWhiteSpace(letter))
            {
                EndWord();
            }
            else
            {
                (word ??= new StringBuilder()).Append(letter);
            }
        }

        void EndWord()
        {
            if (word is not null && !isRedirection)
            {
                commands[^1].Add(word.ToString());
            }

            (word, isRedirection) = (null, isRedirection && word is null);
        }
    }
}
