using System.Text;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>
/// The text form of a command: <c>NAME=[VARIABLE=VALUE...] PROGRAM ARGUMENT...</c>, with quotes around words that contain spaces. The
/// variable <c>PWD</c> sets the working folder.
/// </summary>
internal static class HostedCommandText
{
    private const string FolderPrefix = "PWD=";

    /// <exception cref="UsageException">The text is malformed, or the program does not exist.</exception>
    public static HostedCommand Parse(string text)
    {
        HostedCommand command = Read(text);
        string program = Path.GetFullPath(command.Program);
        return Path.Exists(program)
            ? command with { Program = program, WorkingFolder = command.WorkingFolder is { } folder ? FolderOf(folder) : null }
            : throw new UsageException($"there is no program {program}{AdviceOnSpaces(command)}");
    }

    /// <summary>Leaves the paths as they are written. They need not exist.</summary>
    /// <exception cref="UsageException">The text is malformed.</exception>
    public static HostedCommand Read(string text)
    {
        int equals = text.IndexOf('=', StringComparison.Ordinal);
        if (equals <= 0)
        {
            throw new UsageException($"'{text}' is not of the form NAME=PROGRAM ARGUMENT...");
        }

        List<string> words = Split(text[(equals + 1)..]);
        List<string> variables = [.. words.TakeWhile(IsAssignment)];
        words.RemoveRange(0, variables.Count);
        if (words.Count == 0)
        {
            throw new UsageException($"'{text}' names no program");
        }

        return new HostedCommand(text[..equals], words[0], words[1..])
        {
            Variables = [.. variables.Where(static variable => !IsFolder(variable))],
            WorkingFolder = variables.FindLast(IsFolder) is { } folder
                ? Path.TrimEndingDirectorySeparator(folder[FolderPrefix.Length..]) : null,
        };
    }

    public static string Format(HostedCommand command)
    {
        string[] folder = command.WorkingFolder is null ? [] : [FolderPrefix + command.WorkingFolder];
        string[] words = [.. command.Variables, .. folder, command.Program, .. command.Arguments];
        return $"{command.Machine}={string.Join(' ', words.Select(Quote))}";
    }

    /// <summary>Names may contain more than a shell allows, such as the colons and dots of configuration keys.</summary>
    public static bool IsVariableName(string name) => name.Length > 0 && name.AsSpan().IndexOfAny('=', '/', '\0') < 0;

    // The shell removes the quotes of "app=$PWD/app.dll", so a space in that folder ends the name of the program.
    private static string AdviceOnSpaces(HostedCommand command)
    {
        string path = command.Program;
        foreach (string word in command.Arguments)
        {
            path += $" {word}";
            if (Path.Exists(path))
            {
                return $". A path with spaces needs quotes of its own: \"{command.Machine}={Quote(path)}\"";
            }
        }

        return "";
    }

    // The relative path of a program may also contain '='.
    private static bool IsAssignment(string word) => word.Split('=', 2) is [var name, _] && IsVariableName(name) && !File.Exists(word);

    private static bool IsFolder(string variable) => variable.StartsWith(FolderPrefix, StringComparison.Ordinal);

    private static string FolderOf(string path) => Directory.Exists(path) ? Path.TrimEndingDirectorySeparator(Path.GetFullPath(path))
        : throw new UsageException($"there is no working folder '{path}'");

    /// <summary>Keeps a word, such as a path, in one piece. A single quote in it is wrapped in double quotes, as in a shell.</summary>
    public static string Quote(string word) =>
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
            throw new UsageException($"a {quote} is not closed in '{text}'");
        }

        if (isWord)
        {
            words.Add(word.ToString());
        }

        return words;
    }
}
