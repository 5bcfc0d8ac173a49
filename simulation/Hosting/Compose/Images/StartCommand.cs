namespace SimGraph.Hosting.Compose;

/// <summary>The command of a container, without the shells and wrappers around its program.</summary>
/// <param name="Program">The path of an assembly, executable or project in the container; null for the project of the build.</param>
/// <param name="Arguments">The arguments of the program.</param>
internal sealed record StartCommand(string? Program, IReadOnlyList<string> Arguments)
{
    /// <summary>Assignments before the program, as <c>NAME=VALUE</c>.</summary>
    public IReadOnlyList<string> Variables { get; init; } = [];

    /// <summary>Whether further commands or a wrapper script surround the program.</summary>
    public bool HasOtherCommands { get; init; }

    /// <summary>Whether <c>dotnet</c> starts the program.</summary>
    public bool UsesDotnet { get; init; }

    /// <summary>Returns null if there is no command, or if it is a tool such as <c>dotnet test</c>.</summary>
    public static StartCommand? Of(IReadOnlyList<string> words, SourceLine line, Interpolation variables)
    {
        if (ShellWords.ScriptOf(words) is { } script)
        {
            List<List<string>> commands = ShellWords.SplitScript(script, line, variables);
            StartCommand?[] found = [.. commands.Select(command => OfSimple([.. command.SelectMany(word => word == "$@" ? words.Skip(4) : [word])]))];
            return (Array.FindLast(found, static one => one is { UsesDotnet: true }) ?? found.LastOrDefault()) is { } start
                ? start with { HasOtherCommands = start.HasOtherCommands || found.Length > 1 } : null;
        }

        return OfSimple([.. words]);
    }

    private static StartCommand? OfSimple(string[] words)
    {
        string[] prefix = [.. words.TakeWhile(static word => IsAssignment(word) || Path.GetFileName(word) is "exec" or "env" or "tini" or "dumb-init" or "--")];
        words = words[prefix.Length..];
        int dotnet = Array.FindIndex(words, static word => Path.GetFileName(word) is "dotnet" or "dotnet.exe");
        StartCommand? start = dotnet >= 0 ? OfDotnet(words[(dotnet + 1)..]) : words is [var program, .. var arguments] ? new(program, arguments) : null;
        return start is null ? null : start with { Variables = [.. prefix.Where(IsAssignment)], HasOtherCommands = dotnet > 0, UsesDotnet = dotnet >= 0 };
    }

    private static StartCommand? OfDotnet(string[] words)
    {
        if (words is ["run" or "watch", ..])
        {
            return OfRun(words[1..]);
        }

        int assembly = words is ["exec" or ['-', ..], ..] ? Array.FindIndex(words, IsAssembly) : words is [var first, ..] && IsAssembly(first) ? 0 : -1;
        return assembly < 0 ? null : new StartCommand(words[assembly], words[(assembly + 1)..]);
    }

    // `dotnet run` passes on the arguments that it does not know.
    private static StartCommand OfRun(string[] words)
    {
        string? project = null;
        var arguments = new List<string>();
        for (int i = 0; i < words.Length; i++)
        {
            switch (words[i])
            {
                case "--":
                    return new StartCommand(project, [.. arguments, .. words[(i + 1)..]]);
                case "--project" or "-p":
                    project = words.ElementAtOrDefault(++i);
                    break;
                case "-c" or "--configuration" or "-f" or "--framework" or "-lp" or "--launch-profile" or "-v" or "--verbosity":
                    i++;
                    break;
                case var word when word.StartsWith("--project=", StringComparison.Ordinal):
                    project = word["--project=".Length..];
                    break;
                case not ("run" or "--no-build" or "--no-restore" or "--no-launch-profile" or "--no-hot-reload" or "--non-interactive"):
                    arguments.Add(words[i]);
                    break;
            }
        }

        return new StartCommand(project, arguments);
    }

    private static bool IsAssembly(string word) => word.EndsWith(".dll", StringComparison.OrdinalIgnoreCase);

    private static bool IsAssignment(string word) =>
        word.Split('=', 2) is [[not '-', ..] name, _] && Processes.HostedCommandText.IsVariableName(name);
}
