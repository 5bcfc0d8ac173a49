using System.Text;

namespace SimGraph.Hosting.Processes;

/// <summary>The text form of a command: <c>NAME=PROGRAM ARGUMENT...</c>, with quotes around arguments that contain spaces.</summary>
internal static class HostedCommandText
{
    /// <exception cref="FormatException">The text is malformed, or the program does not exist.</exception>
    public static HostedCommand Parse(string text)
    {
        int equals = text.IndexOf('=', StringComparison.Ordinal);
        if (equals <= 0)
        {
            throw new FormatException($"'{text}' is not of the form NAME=PROGRAM ARGUMENT...");
        }

        List<string> words = Split(text[(equals + 1)..]);
        if (words.Count == 0)
        {
            throw new FormatException($"'{text}' names no program");
        }

        string program = Path.GetFullPath(words[0]);
        if (!File.Exists(program))
        {
            throw new FormatException($"there is no program {program}");
        }

        return new HostedCommand(text[..equals], program, words[1..]);
    }

    public static string Format(HostedCommand command) =>
        $"{command.Machine}={string.Join(' ', command.Arguments.Prepend(command.Program).Select(Quote))}";

    // An embedded single quote is wrapped in double quotes, as in a shell.
    private static string Quote(string word) =>
        word.Length > 0 && !word.Any(static letter => char.IsWhiteSpace(letter) || letter is '\'' or '"') ? word
        : $"'{word.Replace("'", "'\"'\"'", StringComparison.Ordinal)}'";

    private static List<string> Split(string text)
    {
        var words = new List<string>();
        var word = new StringBuilder();
        char quote = '\0';
        bool isWord = false;
        foreach (char next in text)
        {
            if (quote != '\0' ? next == quote : next is '"' or '\'')
            {
                quote = quote == '\0' ? next : '\0';
                isWord = true;
            }
            else if (quote == '\0' && char.IsWhiteSpace(next))
            {
                if (isWord)
                {
                    words.Add(word.ToString());
                }

                word.Clear();
                isWord = false;
            }
            else
            {
                word.Append(next);
                isWord = true;
            }
        }

        if (quote != '\0')
        {
            throw new FormatException($"a {quote} is not closed in '{text}'");
        }

        if (isWord)
        {
            words.Add(word.ToString());
        }

        return words;
    }
}
